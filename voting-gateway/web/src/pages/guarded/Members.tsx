/** What a count cannot show: whether the ballots came from the members, and whether the roll was fixed in time. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';
import { RollExtensions } from '../elections/RollExtensions';
import type { GuardedElection } from './service';

/** Why a voter is not told. */
const GAPS = ['unapproved', 'unlisted', 'without_address'] as const;

export function Objections({ guarded }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.members');
  const { standing, telling, home_name: home, partner_name: partner } = guarded;
  const { objections, erased_at: erasedAt } = standing;
  if (objections === undefined) return <p>{t(standing.awaits_scrutineer ? 'notYetTold' : 'notTold', { partner })}</p>;
  return (
    <Notice tone={objections > 0 ? 'warning' : 'info'} title={t('objections', { count: objections })}>
      <p>{erasedAt ? t.rich('wereTold', { partner, time: () => <TimeText iso={erasedAt} /> }) : t('told', { partner })}</p>
      {objections > 0 && <p>{t('objectionsStay')}</p>}
      {erasedAt && <p>{t('turnTo', { home })}</p>}
      {telling && GAPS.map((gap) => telling[gap] > 0 && <p key={gap}>{t(`gaps.${gap}`, { count: telling[gap], partner })}</p>)}
    </Notice>
  );
}

export function Roll({ guarded }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.members');
  const { roll_extensions: extensions, partner_name: partner } = guarded;
  return (
    <>
      {guarded.is_roll_late && (
        <Notice tone="warning" title={t('lateRollTitle')}>
          <p>{t('lateRoll', { partner })}</p>
        </Notice>
      )}
      {extensions.length > 0 && (
        <dl className="facts">
          <RollExtensions extensions={extensions} />
        </dl>
      )}
    </>
  );
}
