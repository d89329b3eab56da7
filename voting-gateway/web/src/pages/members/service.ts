/** API calls for one member, and the address of their card. */
import { type QueryClient, queryOptions } from '@tanstack/react-query';
import { repeatable } from 'voting-sdk/api/repeatable';
import type { Schemas, VotingLink } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { expectSuccess, responseBody } from '../../api/http';

export type Member = Schemas['MemberRecord'];
export type MemberDetails = Schemas['MemberDetails'];
export type Card = Schemas['MemberCard'];
export type CardElection = Schemas['CardElection'];
export type CardVoter = Schemas['CardVoter'];
export type CardEvent = Schemas['CardEvent'];

/** The pause between two looks at a mail that is on the queue. */
const POLL_MS = 2_000;
/** A mail that has waited for longer is held up, and will not leave in the next seconds. */
const FRESH_MS = 120_000;

/** With `election`, the card is for that one alone, and `label` may be a voter who is in no member list. */
export const cardPath = (label: string, election?: string): string =>
  `/app/members/${encodeURIComponent(label)}${election ? `?election=${election}` : ''}`;

const isLeaving = ({ state, at }: CardEvent): boolean => state === 'waiting' && Date.now() - Date.parse(at) < FRESH_MS;

export const getCard = (label: string, election?: string): Promise<Card> =>
  responseBody(api.GET('/members/{label}/card', { params: { path: { label }, query: { election } } }));

export const cardQuery = (label: string, election?: string) =>
  queryOptions({
    queryKey: ['members', 'card', label, election],
    queryFn: () => getCard(label, election),
    // Whoever opens it wants to know what is true now.
    gcTime: 0,
    refetchInterval: ({ state }) => state.data?.elections.some(({ voter }) => voter?.history.some(isLeaving)) === true && POLL_MS,
  });

/** Refetches all that shows a member or a voter. */
export async function refreshMembers(queries: QueryClient): Promise<void> {
  void queries.invalidateQueries({ queryKey: ['voters'] });
  void queries.invalidateQueries({ queryKey: ['elections'] });
  await queries.invalidateQueries({ queryKey: ['members'] });
}

const ifMatch = (label: string, version: string) => ({ params: { path: { label }, header: { 'If-Match': `"${version}"` } } });

/** Fails if the label is taken. */
export const addMember = (label: string, body: MemberDetails) =>
  responseBody(api.PUT('/members/{label}', { ...ifMatch(label, 'none'), body }));

/** Fails if somebody else has changed the member since they were read. */
export function changeMember(member: Member, changes: Partial<MemberDetails>) {
  const { label, version, number, name, email, postal, weight, language, groups } = member;
  const body = { number, name, email, postal, weight, language, groups, ...changes };
  return responseBody(api.PUT('/members/{label}', { ...ifMatch(label, version), body }));
}

export const removeMember = ({ label, version }: Member): Promise<void> =>
  expectSuccess(api.DELETE('/members/{label}', ifMatch(label, version)));

/** Puts a member on a draft's roll, or asks a second organiser to add them. */
export const addToRoll = (id: string, member: string, reason?: string) =>
  responseBody(api.POST('/elections/{id}/roll/add', { params: { path: { id } }, body: { member, reason } }));

export const mailLink = repeatable((headers, id: string, label: string) =>
  responseBody(api.POST('/elections/{id}/voters/{label}/mail', { params: { path: { id, label } }, headers })),
);

/** Returns one person's link. The audit log and their card record that. */
export const handOutLink = (id: string, label: string, isForLetter = false): Promise<VotingLink> =>
  responseBody(api.POST('/elections/{id}/links/hand-out', { params: { path: { id } }, body: { label, for_letter: isForLetter } }));
