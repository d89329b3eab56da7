/** What voters read of strikes from the roll, and of a count that waits for a decision. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { useOrganisation } from '../../app/organisation';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';

/** Says that voters may be struck, and lists the public reasons for those who were. */
export function Strikes({ election: { struck, phase } }: { election: Pick<Election, 'struck' | 'phase'> }): ReactNode {
  const t = useTranslations('ruled.strikes');
  if (!struck || isCancelled(phase)) return null;
  return (
    <div className="stack-tight small">
      {!struck.final && <p>{t('possible')}</p>}
      {(struck.final || struck.voters > 0) && (
        <p>
          {t('voters', { count: struck.voters })} {struck.ballots > 0 && t('ballots', { count: struck.ballots })}
        </p>
      )}
      {struck.strikes.map(({ voters, reason, at }, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: strikes are only ever added at the end.
        <p key={place}>
          <TimeText iso={at} /> · {t('reason', { count: voters, reason })}
        </p>
      ))}
    </div>
  );
}

/** Tells a voter that they have been struck. The reasons are not linked to voters, so it cannot say which is theirs. */
export function StruckVoter({
  election,
  children,
}: {
  election?: Pick<Election, 'struck' | 'created_by'>;
  children?: ReactNode;
}): ReactNode {
  const t = useTranslations('ruled.struck');
  const { contact, email, phone } = useOrganisation();
  const whom = [contact, email, phone].filter(Boolean).join(', ') || election?.created_by;
  const reasons = [...new Set(election?.struck?.strikes.map(({ reason }) => reason))];
  return (
    <Notice tone="warning" title={t('title')}>
      <p>{t('body')}</p>
      {reasons.length > 0 && <p>{t('reasons', { count: reasons.length })}</p>}
      {reasons.map((reason) => (
        <p key={reason}>
          <strong>{reason}</strong>
        </p>
      ))}
      <p>{whom ? t('mistakeAsk', { whom }) : t('mistake')}</p>
      {children}
    </Notice>
  );
}

/** `possible-tie` is for those who may not see the result yet: a tie is hidden with it. */
export function Awaited({ decision }: { decision: NonNullable<Election['awaits']> | 'possible-tie' }): ReactNode {
  const t = useTranslations('ruled.awaited');
  return (
    <Notice title={t('title')}>
      <p role="status">{t(decision)}</p>
    </Notice>
  );
}
