/** Keeps the token of a nominee who is no member, for as long as the tab is theirs. */
import { useEffect } from 'react';
import { session, useAccount } from '../../session';
import { NOMINEE } from '../../session/browser';
import { tabStorage } from '../../storage';
import { listPath } from './addresses';

interface Kept {
  election: string;
  token: string;
  /** The account that was signed in when the link was opened. */
  account?: string;
}

export function keepNomineeToken(election: string, token: string): void {
  const before = session.current();
  // A member's link had this tab to itself. An account is also signed in to other tabs, so it stays.
  if ('account' in before && before.account.election_id) session.abandon();
  const now = session.current();
  const kept: Kept = { election, token, account: 'account' in now ? now.account.id : undefined };
  tabStorage.set(NOMINEE, JSON.stringify(kept));
}

export const forgetNomineeToken = (): void => tabStorage.remove(NOMINEE);

/** Returns the token for an election. Signing in to this tab removes it, and so does a change of account in any other. */
export function useNomineeToken(election: string): string | undefined {
  const account = useAccount()?.id;
  const kept = tabStorage.getJson<Kept>(NOMINEE);
  const isOutdated = kept !== null && kept.account !== account;
  useEffect(() => {
    if (isOutdated) forgetNomineeToken();
  }, [isOutdated]);
  // The other pages are the account holder's, and must not lead back to the nominee's.
  useEffect(
    () => () => {
      if (account !== undefined && !location.pathname.includes(listPath(election))) forgetNomineeToken();
    },
    [account, election],
  );
  return kept?.election === election && !isOutdated ? kept.token : undefined;
}
