/**
 * Works out the standings that gateways up to 0.1.2 do not send. A page meets one during a rolling upgrade, and only then loads this.
 * It knows nothing of restores or of the proxies left to cast.
 */
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import type { Election, ElectionListItem, VoterStanding } from 'voting-sdk/api/types';
import type { Mandate, Standing } from 'voting-sdk/meeting/standing';
import { type Entitlement, entitlementOf } from 'voting-sdk/vote/entitlement';
import { gateway } from './gateway';

type Told = Pick<Election, 'phase' | 'eligible' | 'hasVoted' | 'reason' | 'paper'>;

const UNKNOWN: Entitlement = { contests: [], on_paper: false };
const NO_PROXIES = { represented: false, proxies_left: 0, may_be_lost: false };

function statusOf(
  { phase, eligible, hasVoted, reason, paper }: Told,
  { contests, on_paper: onPaper }: Entitlement,
): VoterStanding['status'] {
  if (isOver(phase)) return isCancelled(phase) ? 'cancelled' : 'closed';
  if (reason === 'not_signed_in') return 'not-signed-in';
  if (!eligible) return 'not-on-roll';
  if (reason === 'already_voted') return 'already-voted';
  if (contests.length > 0 && !contests.includes(true)) return 'no-question';
  if (phase !== 'open') return 'not-open-yet';
  if (onPaper && paper !== 'online-wins') return 'voted-on-paper';
  return hasVoted || onPaper ? 'can-vote-again' : 'can-vote';
}

function paperOf({ phase, hasVoted, paper }: Told): VoterStanding['paper'] {
  if (isCancelled(phase)) return undefined;
  if (hasVoted) return paper === 'paper-wins' ? 'replaces-online' : 'set-aside';
  return paper === 'online-wins' && phase === 'open' ? 'counts-so-far' : 'counts';
}

const standingOf = (told: Told, entitlement: Entitlement): VoterStanding => ({
  ...NO_PROXIES,
  status: statusOf(told, entitlement),
  contests: entitlement.contests,
  voted: told.hasVoted || entitlement.on_paper ? 'voter' : undefined,
  online: told.hasVoted,
  paper: entitlement.on_paper ? paperOf(told) : undefined,
});

/** A list says nothing of groups or paper. */
export const completeList = (list: ElectionListItem[]): ElectionListItem[] =>
  list.map((item) => ({ ...item, standing: standingOf(item, UNKNOWN) }));

/** Asks for the voter's entitlement if the election has groups or paper. */
export async function completeElection(election: Election): Promise<Election> {
  let entitlement = UNKNOWN;
  try {
    if (election.eligible) entitlement = await entitlementOf(gateway, election);
  } catch (error) {
    // Whoever cannot vote anyway is told why, rather than shown an error.
    if (!election.reason) throw error;
  }
  return { ...election, standing: standingOf(election, entitlement) };
}

function completeMandate(mandate: Mandate, lastCounts: boolean): Mandate {
  const { contests, voted, in_person: inPerson } = mandate;
  const isOwn = mandate.for === undefined;
  // A member can always replace their holder's ballot, and never the other way round.
  const isDue = !voted || (isOwn && !inPerson);
  const isRenewable = lastCounts && (isOwn || !inPerson);
  const status = isDue ? 'can-vote' : isRenewable ? 'can-vote-again' : 'already-voted';
  const by = inPerson ? 'voter' : 'proxy';
  return { ...mandate, standing: { ...NO_PROXIES, status, contests, voted: voted ? by : undefined, online: isOwn && inPerson } };
}

/** Fetches a vote only once a ballot is cast in it, to learn whether that can be replaced. */
export async function completeMember(
  member: Standing,
  fetchVote: (id: string) => Promise<Pick<Election, 'revote'>>,
): Promise<Standing> {
  const votes = member.votes.map(async (vote) => {
    const lastCounts = vote.ballots.some(({ voted }) => voted) && (await fetchVote(vote.id)).revote === 'last-counts';
    return { ...vote, ballots: vote.ballots.map((mandate) => completeMandate(mandate, lastCounts)) };
  });
  return { ...member, votes: await Promise.all(votes) };
}
