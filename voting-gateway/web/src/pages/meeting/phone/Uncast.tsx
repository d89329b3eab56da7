import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import { useCastings } from '../../vote/useCastings';
import { useReceipts } from './losses';
import { keyOf, type Seat } from './seat';

/** For a vote that has closed: tells a member who chose an answer here that it was never cast. */
export function Uncast({ seat, vote }: { seat: Seat; vote: string }): ReactNode {
  const t = useTranslations('phone.ballots');
  // A ballot that is under way or has failed has a notice of its own.
  const isTold = useCastings(seat.castings).some(({ slot, state }) => slot.vote === vote && state.at !== 'recorded');
  const isChosen = !isTold && seat.drafts.get(vote) !== undefined;
  const hasReceipt = useReceipts(seat, [vote]).length > 0;
  // They may have voted on another device, or on paper. The standing no longer says.
  const { data: hasNotVoted } = useQuery({
    queryKey: [...keyOf(seat), 'uncast', vote],
    queryFn: async () => {
      const { standing } = await seat.member.election(vote);
      return standing !== undefined && standing.voted === undefined && !standing.paper;
    },
    enabled: isChosen && !hasReceipt,
  });
  if (!isChosen) return null;
  return (
    <Notice tone="warning" title={hasNotVoted && !hasReceipt ? t('notVoted') : undefined}>
      <p>{t('uncast')}</p>
    </Notice>
  );
}
