/** Fetches results, the public ballot list and bundles. */
import { queryOptions } from '@tanstack/react-query';
import { api } from '../api/client';
import { responseBody } from '../api/http';
import type { ElectionListItem, ElectionResult, ListedBallot } from 'voting-sdk/api/types';

export const getResults = (id: string): Promise<ElectionResult> =>
  responseBody(api.GET('/elections/{id}/results', { params: { path: { id } } }));

/** Whether a result can be shown. An older gateway's has contests but no accounts of them, so a page asks until a newer one answers. */
export const isAccounted = ({ accounts, contests }: ElectionResult): boolean => accounts !== undefined || contests.length === 0;

/** Whether there is no need to ask for a result again. */
export const isComplete = (result: ElectionResult | undefined): boolean => result?.final === true && isAccounted(result);

const getVotedElections = (): Promise<ElectionListItem[]> => responseBody(api.GET('/user/voted-elections'));

/** Events per request. Not every event is a ballot. */
const EVENTS_PAGE = 200;

interface BallotPage {
  ballots: ListedBallot[];
  /** The cursor of the next page; null at the end. */
  next: string | null;
}

/** A page of the public ballot list, in the order of the ledger. */
export async function getBallots(id: string, after: string | null): Promise<BallotPage> {
  const query = { limit: EVENTS_PAGE, ...(after === null ? {} : { after }) };
  const page = await responseBody(api.GET('/elections/{id}/events', { params: { path: { id }, query } }));
  const ballots = page.events.flatMap((event) => ('ballot_hash' in event ? [event] : []));
  return { ballots, next: page.events.length < EVENTS_PAGE ? null : page.next };
}

/** Fetches the bundle for offline verification. It requires access to the result. */
export const getBundle = (id: string): Promise<Blob> =>
  responseBody(api.GET('/elections/{id}/bundle', { params: { path: { id }, query: { short: true } }, parseAs: 'blob' })) as Promise<Blob>;

export const resultsQuery = (id: string) => queryOptions({ queryKey: ['results', id], queryFn: () => getResults(id) });

export const votedQuery = queryOptions({ queryKey: ['voted'], queryFn: getVotedElections });
