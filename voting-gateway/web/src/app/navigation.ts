/** The entries of the header, which depend on what the user does here. */
import type { Account } from 'voting-sdk/api/types';
import type { MessageKey } from '../i18n/messages';
import { runsElections } from '../session/person';
import { START_PAGE, TODAY_PAGE } from './detour';

export type Entry = readonly [path: string, label: MessageKey];

const RESULTS: Entry = ['/app/results', 'nav.results'];
const CHECK: Entry = ['/app/check', 'nav.check'];

const DESK: readonly Entry[] = [
  [TODAY_PAGE, 'nav.today'],
  ['/app/admin/elections', 'nav.elections'],
  ['/app/admin/meetings', 'nav.meetings'],
  ['/app/members', 'nav.members'],
  ['/app/settings', 'nav.settings'],
];

const isOrganiser = (account: Account | null): boolean => account !== null && runsElections(account);

export const homeOf = (account: Account | null): string => (isOrganiser(account) ? TODAY_PAGE : START_PAGE);

export function mainEntries(account: Account | null): readonly Entry[] {
  if (isOrganiser(account)) return DESK;
  const entries: Entry[] = [[START_PAGE, 'nav.elections'], ...(account ? [RESULTS] : []), CHECK];
  return account?.roles.includes('auditor') ? [...entries, ['/app/log', 'nav.log']] : entries;
}

/** Organisers vote too. Their own pages are in the account's menu. */
export const ownEntries = (account: Account | null): readonly Entry[] =>
  isOrganiser(account) ? [[START_PAGE, 'nav.ballots'], RESULTS, CHECK] : [];

/** Returns the entry that a page belongs to. */
export function entryOf(location: string, isSetting: boolean, isMeeting: boolean): string {
  if (isSetting) return '/app/settings';
  const [, part = location] = /^(\/app\/(?:members|admin\/meetings))/.exec(location) ?? [];
  return /^\/app\/admin\/(?!meetings)/.test(location) ? `/app/admin/${isMeeting ? 'meetings' : 'elections'}` : part;
}
