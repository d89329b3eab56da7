/** Tells the chair that cancelling or repeating a vote sets early ballots aside. */
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import type { Meeting, MeetingVote } from '../../meeting/api';

/** Returns the number of early ballots that count in a vote. Only an item's first vote has any. */
export const earlyBallotsIn = ({ agenda = [] }: Meeting, vote: MeetingVote): number =>
  agenda.find(({ votes }) => votes.includes(vote.id))?.early_ballots ?? 0;

export function EarlyBallots({ count, vote }: { count: number; vote: MeetingVote }) {
  const t = useTranslations('chair.early');
  if (count === 0) return null;
  return (
    <Notice tone="warning" title={t('setAside', { count })}>
      {vote.called_at !== undefined && <p>{t('askedAgain')}</p>}
      {vote.called_at !== undefined && <p>{t('holders')}</p>}
    </Notice>
  );
}
