/** API calls for a quick vote. */
import { queryOptions } from '@tanstack/react-query';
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

export const previewQuery = (voters: Voters) =>
  queryOptions({
    queryKey: ['poll-preview', voters],
    queryFn: async () => responseBody(api.POST('/polls/preview', { body: await votersOf(voters) })),
    // The member list and the mail server may have changed since the last visit.
    gcTime: 0,
  });

/** Pressing again after a lost answer starts no second vote. */
export const startPoll = repeatable(async (headers, question: string, answers: string[], voters: Voters, invite: boolean) =>
  responseBody(api.POST('/polls', { headers, body: { question, answers, voters: await votersOf(voters), invite } })),
);
