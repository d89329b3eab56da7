/** The sequence of a ballot that may be cast by proxy (docs/SPEC.md, 23.3). */
import type { BallotContent } from '../ballot/ballot.js';
import type { Definition } from '../ballot/definition.js';
import { type About, type ElectionReplay, requireLater, type Voter } from './election.js';
import { require } from './fault.js';

const SEQUENCES_PER_PROXY = 4_096;

/** Returns the number of the proxy that a ballot uses, or 0 if it is the voter's own. */
export const proxyOf = (sequence: number): number => Math.floor(sequence / SEQUENCES_PER_PROXY);

/** Checks that a ballot may take the place of the member's counted one. The member's own always comes before a holder's. */
export function requireReplaces({ sequence }: BallotContent, member: Voter, definition: Definition, about: About): void {
  require(sequence % SEQUENCES_PER_PROXY >= 1, 'ballots', 'stale_sequence', about);
  if (!member.counted) return;
  const [isOwn, wasOwn] = [proxyOf(sequence) === 0, proxyOf(member.counted.ballot.sequence) === 0];
  if (isOwn === wasOwn) requireLater(sequence, member, definition, about);
  else require(isOwn, 'ballots', 'voted_in_person', about);
}

/** Returns how many of the counted ballots were cast by proxy. */
export const countByProxy = ({ voted }: ElectionReplay): number =>
  voted.filter(({ counted }) => proxyOf(counted?.ballot.sequence ?? 0) > 0).length;
