/** What a member's pages work with. A phone's seat lasts between visits; a shared tablet's lives in memory. */
import { keepPreviousData, type QueryClient, type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Api } from 'voting-sdk/api/http';
import { problemFrom } from 'voting-sdk/api/problem';
import { Membership } from 'voting-sdk/meeting/membership';
import { distinguished, IN_PERSON, type Standing } from 'voting-sdk/meeting/standing';
import type { Booth } from 'voting-sdk/vote/booth';
import { type Castings, isSettled } from 'voting-sdk/vote/castings';
import { Gateway } from 'voting-sdk/vote/gateway';
import type { Wallet } from 'voting-sdk/vote/wallet';
import { publicApi } from '../../../api/http';
import { dropDraft, loadDraft, storeDraft } from '../../../services/drafts';
import { olderGateway } from '../../../services/elections';
import { gateway } from '../../../services/gateway';
import { isKnownNetwork } from '../../../services/network';
import { wallet } from '../../../services/wallet';
import { isolate } from '../../../ui/format';
import { apiOf, createCastings } from '../../vote/station';
import { useCastings, useKeptGoing, useOtherTabs } from '../../vote/useCastings';
import type { Drafts, FormDraft } from './answers';
import type { Inbox } from './inbox';
import { keepReceipt } from './keptReceipts';

/** The door and other members change a standing without a word to this page. */
const REFRESH_MS = 30_000;
/** How soon a request that has failed is repeated. */
export const RETRY_MS = 2_000;

export interface Seat {
  member: Membership;
  castings: Castings;
  drafts: Drafts;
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

/** In an ordinary election, the voter's own ballot has a draft and a journal too, under the election's id. */
const apart = (id: string): string => `${id}.member`;

const draftsInTab = (accountId: string): Drafts => ({
  get: (vote) => (loadDraft(accountId, apart(vote)) as FormDraft | null) ?? undefined,
  set: (vote, draft) => storeDraft(accountId, apart(vote), draft),
  delete: (vote) => dropDraft(accountId, apart(vote)),
});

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
  const castings = createCastings({
    journal: isShared ? undefined : `${accountId}.${apart(id)}`,
    boothFor: ({ proxy }, certified) => member.boothFor(proxy, certified),
    onReceipt: (slot, receipt) => isShared || keepReceipt(accountId, id, slot, receipt),
  });
  const drafts: Drafts = isShared ? new Map() : draftsInTab(accountId);
  // Choices are kept until their ballot is signed, so that a reload before that does not lose them.
  castings.subscribe(() => {
    const all = castings.current();
    for (const { slot, state } of all) {
      // One draft holds all of a holder's sheets, which are signed in turn.
      const hasUnsigned = all.some((one) => one.slot.vote === slot.vote && one.state.at === 'preparing');
      if (state.at === 'sending' && state.first && !hasUnsigned) drafts.delete(slot.vote);
    }
  });
  return { member, castings, drafts, isShared };
}

/** The seat of whoever is signed in to this tab. Their ballots go on for as long as the component lives. */
export function useOwnSeat(id: string, accountId: string, inbox?: Inbox): Seat {
  const queries = useQueryClient();
  const seat = useMemo(
    () => ({ ...createSeat(queries, id, { accountId, signedIn: apiOf(accountId), wallet, isShared: false }), inbox }),
    [queries, id, accountId, inbox],
  );
  useKeptGoing(seat.castings);
  return seat;
}

/** The prefix of the keys of everything that is cached about a seat. */
export const keyOf = ({ member }: Seat): string[] => ['seat', member.id, member.booth.accountId];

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

const named = (name: string, distinction?: string): string => distinguished(isolate(name), distinction);

/** Writes each distinction into its name, so that no text or receipt can confuse namesakes. */
const withDistinctions = (standing: Standing): Standing => ({
  ...standing,
  name: named(standing.name, standing.distinction),
  holder: standing.holder && named(standing.holder, standing.holder_distinction),
  declined: standing.declined && {
    ...standing.declined,
    holder: named(standing.declined.holder, standing.declined.distinction),
  },
  holds: standing.holds.map((held) => ({ ...held, name: named(held.name, held.distinction) })),
  votes: standing.votes.map((vote) => ({
    ...vote,
    ballots: vote.ballots.map((ballot) => ({ ...ballot, for: ballot.for && named(ballot.for, ballot.distinction) })),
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
  const castings = useCastings(seat.castings);
  const hasSettled = castings.length > 0 && castings.every(isSettled);
  const { refetch } = query;
  useEffect(() => {
    if (hasSettled) void refetch();
  }, [hasSettled, refetch]);
  // To replace a ballot from another tab, this one must be numbered after it.
  useOtherTabs(useCallback(() => void refetch(), [refetch]));
  // A query refreshes itself when its page becomes visible, but not when a window that stayed visible gets the focus.
  useEffect(() => {
    const refresh = (): void => void refetch({ cancelRefetch: false });
    window.addEventListener('focus', refresh);
    return () => window.removeEventListener('focus', refresh);
  }, [refetch]);
  return query;
}

/** Takes up what earlier visits have left. `hasOwn` is false where the member's own ballot has a page of its own. */
export function useResumption({ castings }: Seat, votes: readonly string[], { holds }: Standing, hasOwn = true): void {
  // Later votes and proxies had no earlier visit.
  const [slots] = useState(() => {
    const held = holds.map(({ name, number }) => ({ proxy: number, for: name }));
    const mandates = hasOwn ? [{ proxy: IN_PERSON }, ...held] : held;
    return votes.flatMap((vote) => mandates.map((mandate) => ({ vote, ...mandate })));
  });
  useEffect(() => {
    void castings.resume(slots);
  }, [castings, slots]);
}
