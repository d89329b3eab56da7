/** The API calls for nominations that only the office makes. */
import { queryOptions } from '@tanstack/react-query';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { api, confirmedAtFirst } from '../../../api/client';
import { expectSuccess, responseBody } from '../../../api/http';
import { getElectionDetails } from '../../../services/elections';
import { type Access, type Nomination, type NominationCall, type NominationList, ofList, ofOne } from '../../nominations/service';

export type Letter = Schemas['NominationLetter'];

export const saveCall = (access: Access, body: NominationCall): Promise<NominationList> =>
  responseBody(api.PUT('/elections/{id}/nominations', { ...ofList(access), body }));

export const callOff = (access: Access): Promise<void> => expectSuccess(api.DELETE('/elections/{id}/nominations', ofList(access)));

export const mailCall = (access: Access): Promise<NominationList> =>
  responseBody(api.POST('/elections/{id}/nominations/mail', ofList(access)));

export const closeNominations = (access: Access, early: boolean): Promise<NominationList> =>
  responseBody(api.POST('/elections/{id}/nominations/close', { ...ofList(access), body: { early } }));

export const getRecord = (access: Access): Promise<Schemas['NominationRecord']> =>
  responseBody(api.GET('/elections/{id}/nominations/record', ofList(access)));

/** Decides on the nomination as it is shown. If it has changed since, that is refused. */
export const decide = (access: Access, { number, revision }: Nomination, admitted: boolean, reason?: string): Promise<Nomination> =>
  responseBody(
    api.POST('/elections/{id}/nominations/{number}/decision', { ...ofOne(access, number), body: { admitted, reason, revision } }),
  );

export const getNomineeLink = (access: Access, number: number): Promise<Schemas['NomineeLink']> =>
  responseBody(api.POST('/elections/{id}/nominations/{number}/link', ofOne(access, number)));

async function getLetters(id: string): Promise<Letter[]> {
  const all: Letter[] = [];
  let after: string | undefined;
  do {
    const { letters, next } = await responseBody(
      api.GET('/elections/{id}/nominations/letters', { params: { path: { id }, query: { after } } }),
    );
    all.push(...letters);
    after = next;
  } while (after !== undefined);
  return all;
}

/** They hold access codes, so they are not kept. */
export const lettersQuery = (id: string) =>
  queryOptions({ queryKey: ['nomination-letters', id], queryFn: confirmedAtFirst(() => getLetters(id)), gcTime: 0 });

async function getDraftVotes(id: string): Promise<Election[]> {
  const { votes } = await responseBody(api.GET('/meetings/{id}', { params: { path: { id } } }));
  return Promise.all(votes.filter(({ phase }) => isDraft(phase)).map((vote) => getElectionDetails(vote.id)));
}

/** The ballots that nominations can fill: the election's own, or those of a meeting's votes. */
export const ballotsQuery = (election: Election) =>
  queryOptions({
    queryKey: ['nominable-ballots', election.id],
    queryFn: (): Promise<Election[]> => (election.meeting ? getDraftVotes(election.id) : Promise.resolve([election])),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  });
