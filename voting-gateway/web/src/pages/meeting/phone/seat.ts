/** What a member's pages work with. A phone's seat lasts between visits; a shared tablet's lives in memory. */
import { keepPreviousData, type QueryClient, type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import type { Api } from 'voting-sdk/api/http';
import { problemFrom } from 'voting-sdk/api/problem';
import { Castings, isSettled, type SlotState } from 'voting-sdk/meeting/castings';
import { Membership } from 'voting-sdk/meeting/membership';
import { distinguished, IN_PERSON, type Standing } from 'voting-sdk/meeting/standing';
import type { Booth } from 'voting-sdk/vote/booth';
import { Gateway } from 'voting-sdk/vote/gateway';
import type { Wallet } from 'voting-sdk/vote/wallet';
import { api } from '../../../api/client';
import { publicApi } from '../../../api/http';
import { olderGateway } from '../../../services/elections';
import { gateway } from '../../../services/gateway';
import { isKnownNetwork } from '../../../services/network';
import { wallet } from '../../../services/wallet';
import type { Inbox } from './inbox';
import { keepReceipt } from './keptReceipts';
import { loadSealedVoting } from './preloading';

/** The door and other members change a standing without a word to this page. */
const REFRESH_MS = 30_000;
/** How soon a request that has failed is repeated. */
export const RETRY_MS = 2_000;

export interface Seat {
  member: Membership;
  castings: Castings;
  /** Whether others use this device too, so that nothing may be stored on it. */
  isShared: boolean;
  /** Present if the page follows the meeting with this member's session. */
  inbox?: Inbox;
}

interface Occupant {
  accountId: string;
  /** Sends their session. */
  signedIn: Api;
  wallet: Wallet;
  isShared: boolean;
}

export function createSeat(queries: QueryClient, id: string, { accountId, signedIn, wallet, isShared }: Occupant): Seat {
  const genesis = () => queries.fetchQuery({ queryKey: ['genesis'], queryFn: gateway.genesis, staleTime: Infinity });
  const booth: Booth = {
    accountId,
    gateway: new Gateway(publicApi, signedIn, genesis),
    wallet,
    trusted: (staleTime) =>
      queries.fetchQuery({ queryKey: ['trusted', id], queryFn: () => gateway.trustRoot(id, genesis), staleTime }),
    isKnownNetwork,
  };
  const member = new Membership(booth, signedIn, id);
  const castings = new Castings(member, {
    sealedVoting: async (of) => (await loadSealedVoting()).sealedVoting(of),
    onReceipt: (slot, receipt) => isShared || keepReceipt(accountId, id, slot, receipt),
  });
  return { member, castings, isShared };
}

/** The seat of whoever is signed in to this tab. */
export function useOwnSeat(id: string, accountId: string, inbox?: Inbox): Seat {
  const queries = useQueryClient();
  return useMemo(
    () => ({ ...createSeat(queries, id, { accountId, signedIn: api, wallet, isShared: false }), inbox }),
    [queries, id, accountId, inbox],
  );
}

/** The prefix of the keys of everything that is cached about a seat. */
export const keyOf = ({ member }: Seat): string[] => ['seat', member.id, member.booth.accountId];

export const useCastings = ({ castings }: Seat): readonly SlotState[] => useSyncExternalStore(castings.subscribe, castings.current);

export const useRefresh = (seat: Seat): (() => Promise<void>) => {
  const queries = useQueryClient();
  return () => queries.invalidateQueries({ queryKey: [...keyOf(seat), 'standing'] });
};

/** Fetches a member's ballots, each with its standing. */
export async function fetchStanding({ member }: Seat): Promise<Standing> {
  const found = await member.standing();
  if (found.votes.every(({ ballots }) => ballots.every(({ standing }) => standing))) return found;
  return (await olderGateway()).completeMember(found, (id) => member.election(id));
}

/** Writes each distinction into its name, so that no text or receipt can confuse namesakes. */
const withDistinctions = (standing: Standing): Standing => ({
  ...standing,
  name: distinguished(standing.name, standing.distinction),
  holder: standing.holder && distinguished(standing.holder, standing.holder_distinction),
  declined: standing.declined && {
    ...standing.declined,
    holder: distinguished(standing.declined.holder, standing.declined.distinction),
  },
  holds: standing.holds.map((held) => ({ ...held, name: distinguished(held.name, held.distinction) })),
  votes: standing.votes.map((vote) => ({
    ...vote,
    ballots: vote.ballots.map((ballot) => ({ ...ballot, for: ballot.for && distinguished(ballot.for, ballot.distinction) })),
  })),
});

/** Keeps a member's standing up to date. It is fetched anew whenever `moment` changes, and once their ballots are settled. */
export function useStanding(seat: Seat, moment: string): UseQueryResult<Standing> {
  const query = useQuery({
    queryKey: [...keyOf(seat), 'standing', moment],
    queryFn: async () => withDistinctions(seat.inbox?.takeStanding() ?? (await fetchStanding(seat))),
    placeholderData: keepPreviousData,
    staleTime: 0,
    gcTime: 0,
    refetchInterval: ({ state }) => (state.error && problemFrom(state.error).isTransient ? RETRY_MS : REFRESH_MS),
  });
  const states = useCastings(seat);
  const hasSettled = states.length > 0 && states.every(({ state }) => isSettled(state));
  const { refetch } = query;
  useEffect(() => {
    if (hasSettled) void refetch();
  }, [hasSettled, refetch]);
  // A query refreshes itself when its page becomes visible, but not when a window that stayed visible gets the focus.
  useEffect(() => {
    const refresh = (): void => void refetch({ cancelRefetch: false });
    window.addEventListener('focus', refresh);
    return () => window.removeEventListener('focus', refresh);
  }, [refetch]);
  return query;
}

/** Goes on with the ballots that an earlier visit left unsettled, and with any that a lost connection held up. */
export function useResumption({ castings }: Seat, votes: readonly string[], { holds }: Standing): void {
  // Later votes and proxies had no earlier visit.
  const [slots] = useState(() => {
    const mandates = [{ proxy: IN_PERSON }, ...holds.map(({ name, number }) => ({ proxy: number, for: name }))];
    return votes.flatMap((vote) => mandates.map((mandate) => ({ vote, ...mandate })));
  });
  useEffect(() => {
    // Whatever cannot be resumed now stays in the wallet for the next visit.
    for (const slot of slots) void castings.resume(slot).catch(() => undefined);
    addEventListener('online', castings.checkAgain);
    document.addEventListener('visibilitychange', castings.checkAgain);
    return () => {
      removeEventListener('online', castings.checkAgain);
      document.removeEventListener('visibilitychange', castings.checkAgain);
      castings.abandon();
    };
  }, [castings, slots]);
}
