/** Lists, fetches and creates elections. */
import { queryOptions } from '@tanstack/react-query';
import { api } from '../api/client';
import { publicApi, responseBody } from '../api/http';
import { isOver } from 'voting-sdk/api/phases';
import type { Election, ElectionListItem, NewElection, VoterStanding } from 'voting-sdk/api/types';

/** Loads what works out a standing, for a response that lacks one. */
export const olderGateway = () => import('./olderGateway');

/** Returns the elections that the caller may see. `eligible` marks those that the caller may vote in. */
const getElections = (): Promise<ElectionListItem[]> =>
  responseBody(api.GET('/elections')).then((list) =>
    list.every((election) => election.standing) ? list : olderGateway().then((older) => older.completeList(list)),
  );

/** Returns the elections that the caller may vote in. */
export const getEligibleElections = async (): Promise<ElectionListItem[]> =>
  (await getElections()).filter((election) => election.eligible);

/** Only a meeting has no standing, unless the gateway is older. */
const isComplete = ({ id, meeting, standing }: Election): boolean => Boolean(standing) || meeting === id;

/** Returns an election with the caller's standing. */
export const getElectionDetails = (id: string): Promise<Election> =>
  responseBody(api.GET('/elections/{id}', { params: { path: { id } } })).then((election) =>
    isComplete(election) ? election : olderGateway().then((older) => older.completeElection(election)),
  );

/**
 * Returns an election as the holder of an access code sees it, without waiting for their session: its token holds just these two.
 * Returns null if that fails, or if the response needs completing.
 */
export const getElectionByCode = (id: string, code: string): Promise<Election | null> =>
  responseBody(publicApi.GET('/elections/{id}', { params: { path: { id } }, headers: { authorization: `Bearer link.${id}.${code}` } })).then(
    (election) => (isComplete(election) ? election : null),
    () => null,
  );

/** Creates a draft. The same key and content return the same draft. */
export const createElection = (election: NewElection, key: string): Promise<Election> =>
  responseBody(api.POST('/elections', { params: { header: { 'Idempotency-Key': key } }, body: election }));

export const electionsQuery = queryOptions({ queryKey: ['elections'], queryFn: getElections });

export const electionQuery = (id: string) =>
  queryOptions({ queryKey: ['election', id], queryFn: () => getElectionDetails(id) });

/** An election, an item of the list, or a ballot in a meeting. */
interface WithStanding {
  standing?: VoterStanding;
}

/** Whether the ballot is still to be cast. */
export const isDue = ({ standing }: WithStanding): boolean => standing?.status === 'can-vote';

/** Whether a ballot can be cast now, for the first time or again. */
export const canVote = (of: WithStanding): boolean => isDue(of) || of.standing?.status === 'can-vote-again';

export type Group = 'toVote' | 'upcoming' | 'voted' | 'closed' | 'others';

/** Returns the group of the election list that an election belongs in. Its phase is live, and may be newer than its standing. */
export function groupOf({ phase, eligible, standing }: Pick<ElectionListItem, 'phase' | 'eligible' | 'standing'>): Group {
  if (isOver(phase)) return 'closed';
  if (standing?.status === 'struck') return 'others';
  if (standing?.proxies_left) return 'toVote';
  if (standing?.voted === 'voter' || standing?.paper) return 'voted';
  if (!eligible || standing?.status === 'no-question') return 'others';
  return phase === 'open' ? 'toVote' : 'upcoming';
}

/** Whether a restore from a backup may have lost ballots of this election. */
export const mayHaveLostBallots = ({ restores }: Pick<Election, 'restores'>): boolean => restores?.some(({ lost_from: from }) => from !== undefined) ?? false;

/** Returns a listed election's title in a language, if it has one. */
export const titleIn = (language: string, { title, titles }: ElectionListItem): string => titles?.[language] ?? title;
