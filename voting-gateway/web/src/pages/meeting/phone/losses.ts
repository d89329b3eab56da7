/** Finds what a member did on this device, and the server has lost since: ballots, and steps such as a check-in. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { Receipt, Restore } from 'voting-sdk/api/types';
import { mandatesIn, type Standing } from 'voting-sdk/meeting/standing';
import { explainsLoss } from '../../../services/explainsLoss';
import type { MissingBallot } from '../../../services/missingBallots';
import { browserStorage } from '../../../storage';
import { useCastings } from '../../vote/useCastings';
import { type KeptReceipt, keptReceipts, keptVotes } from './keptReceipts';
import { keyOf, RETRY_MS, type Seat } from './seat';

export interface Loss extends KeptReceipt {
  ballot: MissingBallot;
}

export const isLost = (losses: readonly Loss[], { proof }: Receipt): boolean =>
  losses.some(({ receipt }) => receipt.proof === proof);

/** The last receipt of each ballot that a member cast on this device in these votes. */
export function useReceipts(seat: Seat, votes: readonly string[]): KeptReceipt[] {
  const castings = useCastings(seat.castings);
  if (!seat.isShared) return votes.flatMap((vote) => keptReceipts(seat.member.booth.accountId, vote));
  const last = new Map<string, KeptReceipt>();
  for (const { slot, state } of castings) {
    if (votes.includes(slot.vote) && state.at === 'recorded')
      last.set(`${slot.vote} ${slot.proxy}`, { ...slot, receipt: state.receipt });
  }
  return [...last.values()];
}

/** Like `useReceipts`, for all votes, even those that the server no longer knows. */
export function useAllReceipts(seat: Seat, votes: readonly string[]): KeptReceipt[] {
  const cast = useCastings(seat.castings).map(({ slot }) => slot.vote);
  return useReceipts(seat, [...new Set([...votes, ...cast, ...keptVotes(seat.member.id)])]);
}

/** Asks the server only about the ballots that are in doubt: a restore may have lost them, or the standing denies them. */
export function useLosses(seat: Seat, held: readonly KeptReceipt[], standing: Standing, restores: readonly Restore[]): Loss[] {
  const castings = useCastings(seat.castings);
  const [confirmed] = useState(() => new Set<string>());
  const [denied] = useState(() => new Set<string>());
  for (const { vote, proxy, receipt } of held) {
    const voted = mandatesIn(standing, vote).find((mandate) => mandate.proxy === proxy)?.voted;
    // The standing is older than a ballot that has just been cast.
    const isNew = !confirmed.has(receipt.proof) && castings.some(({ slot }) => slot.vote === vote && slot.proxy === proxy);
    if (voted) confirmed.add(receipt.proof);
    if (voted === false && !isNew) denied.add(receipt.proof);
  }
  const doubtful = held.filter(
    ({ receipt }) => denied.has(receipt.proof) || restores.some((one) => explainsLoss(one, receipt.recorded_at)),
  );
  const { data: missing = [] } = useQuery({
    queryKey: [
      ...keyOf(seat),
      'missing',
      doubtful.map(({ receipt }) => receipt.ballot_hash + receipt.recorded_at),
      restores.length,
    ],
    queryFn: async () => {
      const { findMissing } = await import('../../../services/missingBallots');
      return Promise.all(doubtful.map(({ receipt }) => findMissing(receipt)));
    },
    enabled: doubtful.length > 0,
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => (state.error ? RETRY_MS : false),
    gcTime: 0,
  });
  return doubtful.flatMap((kept) => {
    const ballot = missing.find((one) => one?.receipt.proof === kept.receipt.proof);
    return ballot ? { ...kept, ballot } : [];
  });
}

type Steps = Pick<Standing, 'present' | 'next_sequence'>;

/** Says what is missing if the server knows fewer of a member's steps than it once did. A shared device remembers none. */
export function useLostStep({ member, isShared }: Seat, { present, next_sequence: next }: Steps): 'checkIn' | 'other' | undefined {
  const key = `voting.steps.${member.booth.accountId}.${member.id}`;
  const before = isShared ? null : browserStorage.getJson<Steps>(key);
  const isBehind = before !== null && next < before.next_sequence;
  const lacksCheckIn = isBehind && before.present && !present;
  // The notice stays until the member takes another step.
  const [first] = useState(() => new Map<number, number>());
  if (isBehind && !first.has(before.next_sequence)) first.set(before.next_sequence, next);
  const isLost = lacksCheckIn || (isBehind && first.get(before.next_sequence) === next);
  useEffect(() => {
    if (!isShared && !isLost && next > 0) browserStorage.set(key, JSON.stringify({ present, next_sequence: next }));
  }, [key, isShared, isLost, present, next]);
  if (!isLost) return undefined;
  return lacksCheckIn ? 'checkIn' : 'other';
}
