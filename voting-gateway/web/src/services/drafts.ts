/** Stores uncast choices in the tab's session storage, so that they survive a reload. They never leave the device. */
import { tabStorage } from '../storage';

const PREFIX = 'voting.draft.';
const keyOf = (accountId: string, electionId: string): string => `${PREFIX}${accountId}.${electionId}`;

export function storeDraft(accountId: string, electionId: string, draft: unknown): void {
  tabStorage.set(keyOf(accountId, electionId), JSON.stringify(draft));
}

export function loadDraft(accountId: string, electionId: string): unknown {
  return tabStorage.getJson(keyOf(accountId, electionId));
}

export function dropDraft(accountId: string, electionId: string): void {
  tabStorage.remove(keyOf(accountId, electionId));
}

/** Removes the drafts of all accounts but one, so that the next user of this tab cannot see them. */
export function forgetDrafts(except = ''): void {
  for (const key of tabStorage.allKeys()) if (key.startsWith(PREFIX) && !key.startsWith(keyOf(except, ''))) tabStorage.remove(key);
}
