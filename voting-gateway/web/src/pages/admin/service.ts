/** API calls for organisers. */
import { queryOptions } from '@tanstack/react-query';
import { MAX_PAGE_LEN } from 'voting-sdk/api/limits';
import { api, confirmedAtFirst } from '../../api/client';
import { responseBody, expectSuccess } from '../../api/http';
import { repeatable } from 'voting-sdk/api/repeatable';
import type { Election, LateRequest, ListPreview, NewElection, Schemas, VoterFacts, VoterItem, VotersAdded, WithdrawalRequest } from 'voting-sdk/api/types';
import { getElectionDetails } from '../../services/elections';
import { getSecrecy } from '../../services/secrecy';
import { type Audience, hasAudiences, type StoredElection } from './audience';
import { type Upload, uploadRequest } from './list/upload';
import { withTemplate } from './template';

/** Poll interval for requests that need a second organiser's approval. */
const REQUESTS_POLL_MS = 10_000;

const path = (id: string) => ({ params: { path: { id } } });

/** How many voters get their link by each channel. */
export type Reach = Schemas['VoterReach'];

export const reachQuery = (id: string) =>
  queryOptions({ queryKey: ['reach', id], queryFn: () => responseBody(api.GET('/elections/{id}/reach', path(id))) });

/** Records whether the letters currently needed have been posted. */
export const noteLetters = (id: string, out: boolean): Promise<Reach> =>
  responseBody(api.PUT('/elections/{id}/letters', { ...path(id), body: { out } }));

/** Replaces a draft, if it is still the one with this context; otherwise it is refused as `changed_meanwhile`. */
export const replaceElection = (id: string, election: NewElection, context: string): Promise<Election> =>
  responseBody(api.PUT('/elections/{id}', { params: { path: { id }, header: { 'If-Match': `"${context}"` } }, body: election }));

const getAudiences = async (id: string): Promise<{ audiences: Audience[]; ruleGroups?: Audience[] }> => {
  const { contests, groups, proxy_risks: risky = [] } = await responseBody(api.GET('/elections/{id}/audiences', path(id)));
  const audiences = contests.map((audience) => ({ ...audience, hasProxyRisk: risky.includes(audience.name) }));
  return { audiences, ruleGroups: groups };
};

/** Adds the rules of its audiences to an election that has any. */
export const withAudiences = async (election: Election): Promise<StoredElection> =>
  hasAudiences(election) ? { ...election, ...(await getAudiences(election.id)) } : election;

/** Fetches all that the wizard needs to edit an election. */
export const getStoredElection = async (id: string): Promise<StoredElection> => withAudiences(await getElectionDetails(id));

/** Fetches all that the wizard needs to copy an election. */
export async function getTemplate(id: string): Promise<StoredElection> {
  const election = await getElectionDetails(id);
  const template = await responseBody(api.GET('/elections/{id}/template', path(id)));
  return withTemplate(election, template);
}

/** The current sizes of a version's audiences. It shares the roll's key prefix, so that every change to the roll asks again. */
export const audiencesQuery = (election: StoredElection | null) =>
  queryOptions({
    queryKey: ['voters', election?.id, 'audiences', election?.context, election?.audiences, election?.ruleGroups],
    queryFn: () => getAudiences(election?.id ?? ''),
    enabled: election !== null && hasAudiences(election),
    staleTime: 0,
  });

/** Adds a list to the roll atomically. */
export const addVoters = (id: string, upload: Upload) =>
  responseBody(api.POST('/elections/{id}/voters', { ...path(id), ...uploadRequest(upload) })) as Promise<VotersAdded>;

/** Returns how a list is read, and the changes that importing it would make. */
export const previewVoters = (id: string, upload: Upload) =>
  responseBody(api.POST('/elections/{id}/voters/preview', { ...path(id), ...uploadRequest(upload) })) as Promise<ListPreview>;

export const importProgress = (id: string) => responseBody(api.GET('/elections/{id}/voters/progress', path(id)));

/** Asks a second person to add voters who were forgotten. The approval mails their invitations, if the others have had theirs. */
export const requestLateVoters = (id: string, upload: Upload, reason: string) =>
  responseBody(api.POST('/elections/{id}/late-voters', { params: { path: { id }, query: { reason, invite: true } }, ...uploadRequest(upload) })) as Promise<LateRequest>;

/** Shares the roll's key prefix, so that invalidating the roll refetches this too. */
export const lateRequestsQuery = (id: string) =>
  queryOptions({
    queryKey: ['voters', id, 'late'],
    queryFn: () => responseBody(api.GET('/elections/{id}/late-voters', path(id))),
    refetchInterval: REQUESTS_POLL_MS,
  });

export const answerLateRequest = (id: string, number: number, agrees: boolean): Promise<LateRequest> => {
  const about = { params: { path: { id, number } } };
  return responseBody(agrees ? api.POST('/elections/{id}/late-voters/{number}/agree', about) : api.POST('/elections/{id}/late-voters/{number}/decline', about));
};

/** Requests a withdrawal, which a second organiser must approve. */
export const requestWithdrawal = (id: string, body: Schemas['NewWithdrawal']): Promise<WithdrawalRequest> =>
  responseBody(api.POST('/elections/{id}/withdrawals', { ...path(id), body }));

export const withdrawalsQuery = (id: string) =>
  queryOptions({
    queryKey: ['withdrawals', id],
    queryFn: () => responseBody(api.GET('/elections/{id}/withdrawals', path(id))),
    refetchInterval: REQUESTS_POLL_MS,
  });

export const answerWithdrawal = (id: string, number: number, agrees: boolean): Promise<WithdrawalRequest> => {
  const about = { params: { path: { id, number } } };
  return responseBody(agrees ? api.POST('/elections/{id}/withdrawals/{number}/agree', about) : api.POST('/elections/{id}/withdrawals/{number}/decline', about));
};

const ofVoter = (id: string, label: string) => ({ params: { path: { id, label } } });

export const correctVoter = (id: string, label: string, facts: VoterFacts, decimals?: number) =>
  responseBody(api.PUT('/elections/{id}/voters/{label}', { params: { ...ofVoter(id, label).params, query: { decimals } }, body: facts }));
export const strikeOutVoter = (id: string, label: string) => responseBody(api.DELETE('/elections/{id}/voters/{label}', ofVoter(id, label)));
export const replaceLink = repeatable((headers, id: string, label: string) =>
  responseBody(api.POST('/elections/{id}/voters/{label}/link', { ...ofVoter(id, label), headers })));

/** A draft as it is now. It shares the roll's key prefix, so that every change to the roll asks again. So does every visit, as the rules may have changed. */
export const weighedQuery = (id: string) => queryOptions({ queryKey: ['voters', id, 'weights'], queryFn: () => getElectionDetails(id), staleTime: 0 });

export const VOTERS_PAGE = 200;

export const votersQuery = (id: string, after: string | null, search = '') =>
  queryOptions({
    queryKey: ['voters', id, after, search],
    queryFn: confirmedAtFirst(() =>
      responseBody(
        api.GET('/elections/{id}/voters', {
          params: { path: { id }, query: { limit: VOTERS_PAGE, ...(after === null ? {} : { after }), ...(search === '' ? {} : { search }) } },
        }),
      ),
    ),
  });

/** The whole roll, in order of name. */
export async function getAllVoters(id: string): Promise<VoterItem[]> {
  const all: VoterItem[] = [];
  let after: string | undefined;
  do {
    const { voters, next } = await responseBody(api.GET('/elections/{id}/voters', { params: { path: { id }, query: { limit: MAX_PAGE_LEN, after } } }));
    all.push(...voters);
    after = next;
  } while (after !== undefined);
  return all;
}

/** Publishes the draft, unless its context has changed. */
export const publishElection = (id: string, context: string): Promise<Election> =>
  responseBody(api.POST('/elections/{id}/publish', { params: { path: { id }, header: { 'If-Match': `"${context}"` } } }));
/** Publishes a draft, or begins its ceremony. A shared key has no ceremony to wait for, so that draft is announced at once. */
export async function publishDraft({ id, context }: Election): Promise<void> {
  const { phase } = await publishElection(id, context);
  if (phase === 'ready' && (await getSecrecy(id)).shared_key) await publishElection(id, context);
}
/** Freezes the roll and returns the updated election. */
export const freezeRoll = async (id: string): Promise<Election> => {
  await responseBody(api.POST('/elections/{id}/roll/freeze', path(id)));
  return getElectionDetails(id);
};
/** Extends voting until `end`. */
export const prolongVoting = (id: string, end: string): Promise<Election> =>
  responseBody(api.POST('/elections/{id}/prolong', { ...path(id), body: { end_date: end } }));
/** Deletes a draft and returns it. */
export const deleteDraft = async (election: Election): Promise<Election> => {
  await expectSuccess(api.DELETE('/elections/{id}', path(election.id)));
  return election;
};
/** Excludes the trustees that the ceremony waits for. Pressing again after a lost answer excludes no others. */
export const excludeMissingTrustees = repeatable((headers, id: string) =>
  responseBody(api.POST('/elections/{id}/ceremony/close', { ...path(id), headers })));
export const openVoting = (id: string): Promise<Election> => responseBody(api.POST('/elections/{id}/open', path(id)));
/** Never publishes a revealing result, not even on a second attempt: only the dialog for `publishResult` shows the warning. */
export const closeVoting = (id: string, publish: boolean): Promise<Election> =>
  responseBody(api.POST('/elections/{id}/close', { params: { path: { id }, query: { hold_revealing: true } }, body: { publish } }));
export const publishResult = (id: string): Promise<Election> =>
  responseBody(api.POST('/elections/{id}/publish-result', path(id)));
export const cancelElection = (id: string, reason: string): Promise<Election> =>
  responseBody(api.POST('/elections/{id}/cancel', { ...path(id), body: { reason } }));
