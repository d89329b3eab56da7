/** What the other pages of an election or a meeting need to know about its nominations. */
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { type NominationList, nominationsQuery } from '../../nominations/service';

const POLL_MS = 15_000;

export const officePath = (id: string): string => `/app/admin/${id}/nominations`;

/** An election's ballot is fixed once its key ceremony begins, but a meeting's agenda can grow to the end. */
export const canCall = ({ phase, meeting }: Pick<Election, 'phase' | 'meeting'>): boolean =>
  meeting === undefined ? phase === 'draft' : !isOver(phase);

/** Asks only where there can be any. */
export const useNominations = (election: Election | null): UseQueryResult<NominationList | null> =>
  useQuery({
    ...nominationsQuery({ id: election?.id ?? '' }),
    enabled: election !== null && (canCall(election) || election.meeting !== undefined || election.nominations_hash !== undefined),
    refetchInterval: ({ state }) => (state.data && state.data.stage !== 'closed' ? POLL_MS : false),
  });

/** Whether a meeting's vote is one that members are nominating for. */
export function useIsNominating(meeting: string, vote: string): boolean {
  const { data: list } = useQuery(nominationsQuery({ id: meeting }));
  return !!list && list.stage !== 'closed' && list.posts.some((post) => post.vote === vote);
}

export interface Summary {
  step: 'call' | 'send' | 'wait' | 'decide' | 'close' | 'closed' | 'empty';
  /** How many wait for a decision. Otherwise how many have come in, or were admitted in the end. */
  count: number;
  /** The last deadline. */
  at?: string;
}

/** Returns the office's next step, or nothing if nobody wants nominations. */
export function summaryOf(list: NominationList | null | undefined, isWanted: boolean, canMail: boolean): Summary | undefined {
  if (!list) return isWanted ? { step: 'call', count: 0 } : undefined;
  const { stage, nominations, call } = list;
  const countOf = (status: string): number => nominations.filter((one) => one.status === status).length;
  if (stage === 'closed' && list.nothing_to_vote_on) return { step: 'empty', count: 0 };
  if (stage === 'closed') return { step: 'closed', count: countOf('admitted') };
  if (countOf('ready') > 0) return { step: 'decide', count: countOf('ready') };
  const isUnsent = stage === 'proposing' && canMail && list.mailed_at === undefined;
  return {
    step: stage === 'deciding' ? 'close' : isUnsent ? 'send' : 'wait',
    count: nominations.length,
    at: call.support_deadline ?? call.deadline,
  };
}
