/** API calls about an election's partner. */
import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';

export type Standing = Schemas['GuardStanding'];
export type PartnerContact = Schemas['PartnerContact'];

/** For pages on which somebody waits for the partner, or is about to rely on it. */
export const POLL_MS = 3_000;

/** What the partner last reported to this server. A vote has that of its meeting. */
export const partnerQuery = (id: string) =>
  queryOptions({
    queryKey: ['partner', id],
    queryFn: () => responseBody(api.GET('/elections/{id}/partner', { params: { path: { id } } })),
  });

/** The partner that would guard a new election. It decides a draft's default, so it is never taken from an earlier visit. */
export const offerQuery = queryOptions({
  queryKey: ['partner-offer'],
  queryFn: () => responseBody(api.GET('/partner')),
  gcTime: 0,
});

/** Whether the partner tells the members what was recorded in their name, or will once its scrutineer approves. */
export const tellsMembers = (standing: Standing): boolean => standing.objections !== undefined || standing.awaits_scrutineer;

/** That nobody has objected means nothing then. */
export const isNobodyTold = ({ notices, objections }: Standing): boolean => notices?.told === 0 && objections === 0;

/** Leaves out the alarms about a meeting's other votes. */
export const ofVote = (standing: Standing, id: string): Standing => ({
  ...standing,
  alarms: standing.alarms.filter(({ vote }) => vote === undefined || vote === id),
});

/** Whether an alarm keeps the partner from decrypting this election, or this vote of a meeting. */
export const refuses = (standing: Standing, id: string): boolean =>
  standing.is_stopped || standing.alarms.some(({ vote, accepted_at: acceptedAt }) => vote === id && !acceptedAt);
