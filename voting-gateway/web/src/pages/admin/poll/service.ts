/** API calls for a quick vote. */
import { queryOptions } from '@tanstack/react-query';
import { problemFrom } from 'voting-sdk/api/problem';
import { repeatable } from 'voting-sdk/api/repeatable';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../../api/client';
import { responseBody } from '../../../api/http';
import { base64 } from '../list/upload';

export type Preview = Schemas['PollPreview'];

/** The typed list of voters, or null for the member list. */
export type Voters = string | null;

const votersOf = async (voters: Voters): Promise<Schemas['PollVoters']> =>
  voters === null ? { members: true } : { list: await base64(new Blob([voters])) };

/** Whether weights may reveal votes also depends on the number of answers. */
export const previewQuery = (voters: Voters, answers: number) =>
  queryOptions({
    queryKey: ['poll-preview', voters, answers],
    queryFn: async () => {
      const body = await votersOf(voters);
      return (await responseBody(api.POST('/polls/preview', { params: { query: { answers } }, body }))) as Preview;
    },
    // The member list and the mail server may have changed since the last visit.
    gcTime: 0,
  });

export interface Started {
  id: string;
  /** Why the election, which exists, was not opened or not mailed. */
  failure?: string;
}

const isJobLost = (call: Promise<unknown>): Promise<boolean> =>
  call.then(
    () => false,
    (error: unknown) => problemFrom(error).code === 'unknown_job',
  );

/** Pressing again after a lost answer starts no second vote. */
export const startPoll = repeatable(
  async (headers, question: string, answers: string[], voters: Voters, invite: boolean): Promise<Started> => {
    const body = { question, answers, voters: await votersOf(voters), invite };
    let call = api.POST('/polls', { headers, body });
    // A job that was lost with its gateway may have started the vote, so only the same key may go on.
    while (await isJobLost(call)) call = api.POST('/polls', { headers, body });
    // `responseBody` reports a request that got no answer.
    const answer = await call.catch(() => undefined);
    const problem = answer?.error as { election_id?: string; detail?: string } | undefined;
    if (problem?.election_id !== undefined) return { id: problem.election_id, failure: problem.detail ?? '' };
    const started = (await responseBody(call)) as Schemas['StartedPoll'];
    return { id: started.election_id };
  },
);
