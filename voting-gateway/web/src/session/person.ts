/** Facts about a person that follow from their account. */
import type { Account } from 'voting-sdk/api/types';

/** Returns an address, unless it only stands in for one that no provider has verified. */
export const realAddress = (email: string): string | undefined => (email.endsWith('.invalid') ? undefined : email);

export const runsElections = ({ roles }: Account): boolean => roles.includes('admin') || roles.includes('organiser');

/** Whether someone has any role besides voting. */
export const isOfficer = (account: Account | null): boolean => account?.roles.some((role) => role !== 'voter') === true;

/** Whether someone is signed in to an account, rather than by a voting link. */
export const isOwnAccount = (account: Account | null): account is Account => account !== null && !account.election_id;
