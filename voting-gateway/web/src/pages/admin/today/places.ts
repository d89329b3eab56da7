/** Where an organiser deals with each kind of item. */
import type { TodayItem } from './service';

/** The server's troubles have notices of their own, and `other` is never sent. */
export type ListedKind = Exclude<TodayItem['kind'], 'server-trouble' | 'other'>;

/** The path below an election. A meeting's is the same, unless it has a second one. */
const PLACES: Record<ListedKind, readonly [ofElection: string, ofMeeting?: string]> = {
  outdated: ['', ''],
  'meeting-in-session': ['', ''],
  'approve-late-voters': ['/voters', '/members'],
  'approve-withdrawal': ['/ballot'],
  'approve-strike': ['/voters'],
  'mail-stuck': ['/mail'],
  'too-few-people': [''],
  'close-voting': [''],
  'final-roll': [''],
  'decide-tie': ['', ''],
  'count-paper': ['/paper', ''],
  'count-votes': [''],
  'held-result': ['/result', ''],
  'publish-result': ['/result'],
  'meeting-soon': ['', ''],
  invite: ['/mail'],
  'mail-bounced': ['/mail'],
  'print-letters': ['/letters'],
  'open-voting': [''],
  'decide-nominations': ['/nominations'],
  'close-nominations': ['/nominations'],
  'partner-stopped': ['', ''],
  'partner-awaited': ['', ''],
  'trustees-awaited': ['', ''],
  announce: ['', ''],
  'mail-result': ['/mail', '/minutes'],
  'erasure-due': ['/result', '/minutes'],
  voting: [''],
  counting: ['', ''],
  announced: ['', ''],
  nominations: ['/nominations'],
  draft: ['', ''],
};

export type ListedItem = TodayItem & { kind: ListedKind };

/** A newer server may send kinds that this page does not know. */
export const isListed = (item: TodayItem): item is ListedItem => item.kind in PLACES;

export function pathOf({ kind, election_id: id, meeting }: ListedItem): string {
  const [ofElection, ofMeeting] = PLACES[kind];
  return meeting && ofMeeting !== undefined ? `/app/admin/meetings/${id}${ofMeeting}` : `/app/admin/${id}${ofElection}`;
}
