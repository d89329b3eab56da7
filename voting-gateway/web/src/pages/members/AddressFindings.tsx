/** Names the voters of a roll whose link may go, or has gone, to the wrong address. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { Link } from 'wouter';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { correctVoter } from '../admin/service';
import { cardPath, refreshMembers } from './service';

export interface AddressFindingsProps {
  election: string;
  check: Schemas['AddressCheck'];
}

/** More would push the rest of the page out of sight. The others move up as these are dealt with. */
const MAX_SHOWN = 5;

const oneLine = (text: string): string => text.replaceAll('\n', ', ') || '–';

export default function AddressFindings({ election, check }: AddressFindingsProps): ReactElement {
  const t = useTranslations('members.addresses');
  const queries = useQueryClient();
  const { outdated, mailed_elsewhere: mailed, renamed } = check;
  const shown = outdated.first.slice(0, MAX_SHOWN);
  // With another name too, the entry would pass to another person and lose its link. That is for the organiser to decide.
  const moved = shown.filter(({ facts }) => facts.every(({ fact }) => fact !== 'name'));
  const updating = useMutation({
    mutationFn: async () => {
      for (const { label, facts } of moved) {
        await correctVoter(election, label, Object.fromEntries(facts.map(({ fact, new: now }) => [fact, now])));
      }
    },
    onSuccess: () => toast(t('updated')),
    onSettled: () => refreshMembers(queries),
  });
  return (
    <>
      {outdated.count > 0 && (
        <Notice tone="warning" title={t('outdated', { count: outdated.count })}>
          <Voters election={election} findings={outdated} describe={({ old, new: now }) => `${oneLine(old)} → ${oneLine(now)}`} />
          {moved.length < shown.length && <p>{t('otherName')}</p>}
          {moved.length > 0 && (
            <div>
              <Button busy={updating.isPending} onClick={() => updating.mutate()}>
                {moved.length < outdated.count ? t('useSome', { count: moved.length }) : t('use')}
              </Button>
            </div>
          )}
          {updating.error && <AdminProblem error={updating.error} />}
        </Notice>
      )}
      {mailed.count > 0 && (
        <Notice tone="warning" title={t('mailed', { count: mailed.count })}>
          <Voters election={election} findings={mailed} describe={({ old }) => old} />
          <p>{t('mailedAdvice')}</p>
        </Notice>
      )}
      {renamed.count > 0 && (
        <Notice tone="warning" title={t('renamed', { count: renamed.count })}>
          <Voters election={election} findings={renamed} />
          <p>{t('renamedAdvice')}</p>
        </Notice>
      )}
    </>
  );
}

interface VotersProps {
  election: string;
  findings: Schemas['AddressFindings'];
  describe?: (fact: Schemas['FactCorrection']) => string;
}

function Voters({ election, findings: { count, first }, describe }: VotersProps): ReactNode {
  const t = useTranslations('members.changes');
  return (
    <ul className="lines">
      {first.slice(0, MAX_SHOWN).map(({ label, name, facts }) => (
        <li key={label}>
          <Link href={cardPath(label, election)}>{name ? `${name} (${label})` : label}</Link>
          {describe && `: ${facts.map(describe).join('; ')}`}
        </li>
      ))}
      {count > MAX_SHOWN && <li>{t('more', { count: count - MAX_SHOWN })}</li>}
    </ul>
  );
}
