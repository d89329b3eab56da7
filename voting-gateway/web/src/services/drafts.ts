/** Stores uncast choices in the tab's session storage, so that they survive a reload. They never leave the device. */
const PREFIX = 'voting.draft.';
const keyOf = (accountId: string, electionId: string): string => `${PREFIX}${accountId}.${electionId}`;

export function keepDraft(accountId: string, electionId: string, draft: unknown): void {
  try {
    sessionStorage.setItem(keyOf(accountId, electionId), JSON.stringify(draft));
  } catch {
    // Then it is there as long as the page is.
  }
}

export function keptDraft(accountId: string, electionId: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(keyOf(accountId, electionId)) ?? 'null');
  } catch {
    return null;
  }
}

export function dropDraft(accountId: string, electionId: string): void {
  try {
    sessionStorage.removeItem(keyOf(accountId, electionId));
  } catch {
    // Nothing is kept where nothing can be.
  }
}

/** Removes the drafts of all accounts, so that the next user of this tab cannot see them. */
export function forgetDrafts(): void {
  try {
    for (const key of Object.keys(sessionStorage)) if (key.startsWith(PREFIX)) sessionStorage.removeItem(key);
  } catch {
    // As above.
  }
}
