/**
 * Verifies a whole election without trusting the gateway: the board, the bundle's ledger, every entry, the proofs of sealed
 * ballots, the sums, the mixes, their decryption, the count and the published result.
 */
import { phaseIndex } from '../api/phases.js';
import { type SecrecyLevel, secrecyLevel } from '../api/secrecy.js';
import { hex, Malformed } from '../ballot/codec.js';
import type { Definition, ShownDefinition } from '../ballot/definition.js';
import type { TrustRoot } from '../ballot/finality.js';
import type { Epoch } from '../ballot/genesis.js';
import { type Statutes, statutesOf } from '../ballot/statutes.js';
import { type Charter, charterDigest } from '../sealing/charter.js';
import type { Aggregate } from '../sealing/tally.js';
import { type FetchBytes, type Checkpoint, type Entries, readCheckpoint, readEntries, readHashes } from './board.js';
import { type Bundle, readBundle } from './bundle.js';
import type { Counter, LoadCounter } from './counter.js';
import type { ElectionReplay } from './election.js';
import { type Check, Fault, require } from './fault.js';
import { type History, historyOf } from './history.js';
import { ballotsIn, codeIn, type OnEntry, replayLedger } from './ledger.js';
import type { MeetingReplay } from './meeting.js';
import { type Minuted, proceedingsSummary } from './minuted.js';
import { type MixedContest, verifyMixes } from './mixes.js';
import { type Certified, type CountSummary, countSummary } from './outcomes.js';
import { checkDecidedTies, recount } from './recount.js';
import { type AudienceSummary, type PaperSummary, statutesSummary } from './summary.js';
import { trustedEpochs } from './trust.js';
import { comparePublished, compareWinners, type PublishedResult } from './published.js';
import { compareRecount, compareReport } from './result.js';
import { addUpSealed, decryptionOf, sumsOf, tallyBy } from './seals.js';
import { addUp, type Sums } from './selection.js';
import { VoteReplay } from './vote.js';
import { type AttendanceSummary, attendanceSummary, type VoteSummary, voteSummary } from './votes.js';
import { Watches } from './watch.js';

/** The largest height, which selects the current epoch. */
const MAX_HEIGHT = (1n << 64n) - 1n;
/** Ballots can arrive while the board is read, so it may take several reads. */
const MAX_BOARD_READS = 3;

/** The election to verify. */
export interface AuditRequest {
  id: string;
  chain: string;
  /** The definition shown to the user. The ledger must have the same one. */
  definition: ShownDefinition;
  /** Its terms, except those for its key, if `definition` does not show them as the API does. */
  statutes?: Statutes;
  /** The phase shown to the user. */
  phase: string;
  trusted: TrustRoot;
}

export interface Progress {
  check: Check;
  done: number;
  of: number;
}

/** Reports progress and yields to other tasks. */
export type OnProgress = (progress: Progress) => Promise<void>;

/** The summary of a successful verification. */
export interface AuditSummary {
  /** Digest of the trusted genesis. */
  genesis: string;
  /** The authorities that signed the checkpoint. */
  signers: string[];
  authorities: number;
  onBoard: number;
  /** Null if the user may not see the ballots. */
  ledger: LedgerSummary | null;
}

export interface LedgerSummary extends History {
  phase: string;
  blocks: number;
  voters: number;
  ballots: number;
  counted: number;
  sealed: boolean;
  secrecy: SecrecyLevel;
  /** Whether the key comes from an earlier election's ceremony. */
  sharedKey: boolean;
  /** Present if no further voter can get a key. */
  isFrozen?: true;
  /** The mixed contests of a closed election. */
  mixes: Omit<MixedContest, 'selections'>[];
  /** The questions that only some voters may answer, if there are any. */
  audiences?: AudienceSummary[];
  /** How its questions are counted, and what the recount gave. A meeting has none, and a vote has it in its own summary. */
  count?: CountSummary;
  /** Present if there was a count or a decided tie to check, but no counter. Then the sums are verified, and the seats are not. */
  lacksCounter?: true;
  /** Present if voters may be struck: how many ballots that took out, and whether more can follow. */
  struck?: { ballots: number; isFinal: boolean };
  /** What rests on the word of the office and its tellers, if the election has paper. */
  paper?: PaperSummary;
  /** Present in a meeting, a vote, and an election with proxies. */
  attendance?: AttendanceSummary;
  /** A meeting's votes, in the order of their first definitions. */
  votes?: VoteSummary[];
  /** A meeting's decisions without ballots, its amendments and its adjournments, if it has any. */
  proceedings?: Minuted[];
  /** Present if the election is a vote. */
  vote?: VoteSummary;
  tests: number;
  /** Number of valid partial decryptions. */
  parts: number;
  /** Sums by contest and cell, in the order of the definition; none before the authorities have certified the count. */
  totals: { options: number[]; blank: number; invalid?: number }[] | null;
  /** Whether the figures that the gateway shows were compared; before the result is public, not everyone may see them. */
  compared: boolean;
}

/** The summary, and the encrypted sums of a sealed election. */
interface AuditOutcome {
  verified: AuditSummary;
  sums: Aggregate | null;
}

/** An election whose board and ledger hold. The proofs of its ballots and of their decryption are not verified yet. */
interface ReplayedElection {
  board: Omit<AuditSummary, 'ledger'>;
  /** Null if the user may not see the ballots. */
  ledger: ReplayedLedger | null;
}

/** A bundle that holds, with its election or the requested vote of its meeting. */
interface ReplayedLedger {
  bundle: Bundle;
  replay: MeetingReplay | VoteReplay;
  definition: Definition;
}

/** The first half of {@link verifyEverything}. Trustees continue from it by themselves, and do without the code for results. */
export async function replayElection(request: AuditRequest, fetchBytes: FetchBytes, onProgress: OnProgress, onEntry?: OnEntry): Promise<ReplayedElection> {
  const { genesis, epochs } = await trustedEpochs(request.trusted, request.id, 'board');
  require(epochs.chains.includes(request.chain), 'board', 'other_network');
  const epoch = epochs.at(MAX_HEIGHT);
  const step = (check: Check, done: number, of: number): Promise<void> => onProgress({ check, done, of });
  let board = await readBoard(request, fetchBytes, epoch, step);
  const summary = () => ({ genesis, authorities: epoch.authorities.length, signers: board.checkpoint.signers, onBoard: board.checkpoint.size });
  const hashesOnly = { board: summary(), ledger: null };
  // Sealed ballots are public. A gateway may withhold them only between the close and the publication, with a result that it holds back.
  const isSealed = request.definition.sealing !== undefined;
  if (board.entries === null) {
    require(!isSealed || request.phase === 'closed' || request.phase === 'tallied', 'board', 'wrong_tile');
    return hashesOnly;
  }

  await step('ledger', 0, 1);
  const bytes = await fetchBytes(`/elections/${request.id}/bundle?short=true`);
  if (bytes === null && !isSealed && board.checkpoint.size === 0) return hashesOnly;
  // The bundle of a secret election is held back from a teller's first figures until the count.
  if (bytes === null && isSealed && request.phase === 'closed') return hashesOnly;
  // A meeting's bundle is held back during a vote by name, whose standing it would give away.
  const { meeting } = request.definition;
  if (bytes === null && meeting && !(meeting === request.id && request.phase === 'published')) return hashesOnly;
  require(bytes !== null, 'ledger', 'no_bundle');
  const bundle = parseBundle(bytes);
  const ballots = ballotsIn(bundle, request.id);
  for (let tries = 1; tries < MAX_BOARD_READS && board.fault === null && board.checkpoint.size < ballots.length; tries += 1) board = await readBoard(request, fetchBytes, epoch, step);
  if (board.fault) throw withBallotCodes(board.fault, firstWrongBallot(board, ballots));

  // If board and bundle differ, the certificates show which one is wrong.
  const replay = await replayLedger(bundle, { id: request.id, chain: request.chain, genesis }, (done, of) => step('ledger', done, of), onEntry).catch((error: unknown) => {
    throw error instanceof Fault ? withBallotCodes(error, missingFromBundle(ballots, board)) : error;
  });
  require(phaseIndex(replay.phase) >= phaseIndex(request.phase), 'ledger', 'older_bundle', { detail: replay.phase });
  compareBoard(board, ballots);
  if (replay.phase !== 'open' && board.checkpoint.size > ballots.length) throw withBallotCodes(new Fault('complete', 'not_in_ledger'), missingFromBundle(ballots, board));
  return { board: summary(), ledger: { bundle, replay, definition: shownDefinition(replay, request) } };
}

/** Without a counter, the seats are not recounted, and the summary says so. */
export async function verifyEverything(request: AuditRequest, fetchBytes: FetchBytes, onProgress: OnProgress, loadCounter?: LoadCounter): Promise<AuditOutcome> {
  const watches = new Watches();
  const { board, ledger: replayed } = await replayElection(request, fetchBytes, onProgress, watches.note);
  if (!replayed) return { verified: { ...board, ledger: null }, sums: null };
  const { ledger, sums } = await verifyCounts(replayed, watches, fetchBytes, onProgress, loadCounter);
  return { verified: { ...board, ledger }, sums };
}

/** The election to verify from a copy of its ledger, such as a partner's. `genesis` is the digest of the one to trust. */
export type CopyRequest = Omit<AuditRequest, 'trusted'> & { genesis: string };

/** A copy comes without a board. */
export type CopySummary = { genesis: string; ledger: LedgerSummary };

/** Verifies a bundle, and the results that are shown with it. The bundle itself proves that no entry is missing. */
export async function verifyCopy(request: CopyRequest, fetchBytes: FetchBytes, onProgress: OnProgress, loadCounter?: LoadCounter): Promise<CopySummary> {
  const bytes = await fetchBytes(`/elections/${request.id}/bundle?short=true`);
  require(bytes !== null, 'ledger', 'no_bundle');
  const bundle = parseBundle(bytes);
  const watches = new Watches();
  const replay = await replayLedger(bundle, request, (done, of) => onProgress({ check: 'ledger', done, of }), watches.note);
  require(phaseIndex(replay.phase) >= phaseIndex(request.phase), 'ledger', 'older_bundle', { detail: replay.phase });
  const { ledger } = await verifyCounts({ bundle, replay, definition: shownDefinition(replay, request) }, watches, fetchBytes, onProgress, loadCounter);
  return { genesis: request.genesis, ledger };
}

/** Verifies the count of an election, or those of a meeting's votes. */
async function verifyCounts({ bundle, replay, definition }: ReplayedLedger, watches: Watches, fetchBytes: FetchBytes, onProgress: OnProgress, loadCounter?: LoadCounter) {
  const step = (check: Check, done: number, of: number): Promise<void> => onProgress({ check, done, of });
  const isVote = replay instanceof VoteReplay;
  const all = isVote ? [replay] : [replay, ...replay.votes.values()];
  const needsCount = all.some(({ report, determinations }) => report !== null || determinations.ties.length > 0);
  const counter = loadCounter && (needsCount || all.some(({ terms }) => terms.bylaws)) ? await loadCounter() : null;
  const { sums, certified, parts, mixed, compared } = await verifyResult(replay, bundle, fetchBytes, step, counter);
  const { strikes, isRollFinal } = replay.determinations;
  const votes: VoteSummary[] = [];
  for (const vote of isVote ? [] : replay.votes.values()) {
    const result = await verifyResult(vote, bundle, fetchBytes, step, counter);
    votes.push(voteSummary(vote, watches, result.certified, counter));
  }
  const ledger: LedgerSummary = {
    phase: replay.phase,
    blocks: bundle.blocks.length,
    voters: replay.voters.size,
    ballots: replay.ballots.size,
    counted: replay.voted.length,
    sealed: definition.sealing !== undefined,
    secrecy: secrecyLevel(definition),
    sharedKey: replay.terms.sharedKey !== null,
    ...((isVote ? replay.meeting : replay).frozen && { isFrozen: true }),
    mixes: mixed.map(({ contest, rows, mixers }) => ({ contest, rows, mixers })),
    ...statutesSummary(replay),
    ...(!isVote && !replay.isMeeting && { count: countSummary(replay, certified, counter) }),
    ...(needsCount && !counter && { lacksCounter: true }),
    ...(replay.terms.striking && { struck: { ballots: strikes.reduce((sum, { ballots }) => sum + ballots, 0), isFinal: isRollFinal } }),
    ...attendanceSummary(isVote ? replay.meeting : replay, replay),
    ...(isVote ? { vote: voteSummary(replay, watches, certified, counter) } : replay.isMeeting && { votes, ...proceedingsSummary(replay) }),
    ...historyOf(replay, watches, bundle.closing.report),
    tests: replay.challenged.size,
    parts,
    totals: certified?.tally.map((sums, at) => totalsOf(sums, replay.unopenedIn(at)?.weight ?? 0n)) ?? null,
    compared,
  };
  return { ledger, sums };
}

type Step = (check: Check, done: number, of: number) => Promise<void>;

/** Verifies the count of a bundle's election or of one of its votes. `certified` is null until the authorities have certified it. */
export async function verifyResult(replay: ElectionReplay, { closing: { report } }: Bundle, fetchBytes: FetchBytes, step: Step, counter: Counter | null = null) {
  const { defined: definition } = replay;
  const { tally, ...recomputed } = await counted(replay, definition, step);
  if (tally && counter) checkDecidedTies(counter, replay, tally);
  if (replay.report === null) {
    require(report === null, 'result', 'early_report');
    return { ...recomputed, certified: null, compared: false };
  }
  await step('result', 0, 1);
  require(tally !== null, 'decryption', 'not_decrypted');
  if (!(replay instanceof VoteReplay)) {
    require(report !== null, 'result', 'no_report');
    compareReport(report, replay, replay.rules ?? definition, tally);
  }
  const counts = counter && compareRecount(replay, tally, recount(counter, replay, tally), report);
  const bytes = await fetchBytes(`/elections/${replay.id}/results`);
  if (bytes) {
    const published = parsePublished(bytes);
    comparePublished(published, replay, definition, tally);
    if (counts) compareWinners(published, replay, counts);
  }
  const certified: Certified = { tally, counts };
  return { ...recomputed, certified, compared: bytes !== null };
}

function totalsOf({ options, blank, invalid }: Sums, unopened: bigint): NonNullable<LedgerSummary['totals']>[number] {
  return { options: options.map(Number), blank: Number(blank), ...(invalid !== undefined && { invalid: Number(invalid - unopened) }) };
}

interface Board {
  checkpoint: Checkpoint;
  /** Hashes of the entries as the tiles have them. */
  hashes: string[];
  entries: Entries | null;
  /** Thrown later, once the bundle identifies the affected ballots. */
  fault: Fault | null;
}

async function readBoard({ id, chain }: AuditRequest, fetchBytes: FetchBytes, epoch: Epoch, step: Step): Promise<Board> {
  await step('board', 0, 1);
  const board = `/board/${id}`;
  const note = await fetchBytes(`${board}/checkpoint`);
  require(note !== null, 'board', 'no_checkpoint');
  const checkpoint = readCheckpoint(new TextDecoder().decode(note), `voting/${chain}/${id}`, epoch);
  const { hashes, holds } = await readHashes(fetchBytes, board, checkpoint);
  const entries = await readEntries(fetchBytes, board, hashes, (done) => step('board', done, checkpoint.size));
  const fault = !holds ? new Fault('board', 'wrong_root') : entries && entries.wrong !== null ? new Fault('board', 'wrong_entry', { detail: String(entries.wrong + 1) }) : null;
  if (fault && entries === null) throw fault;
  return { checkpoint, hashes: hashes.map(hex), entries, fault };
}

/** Parses a bundle without verifying it. */
export function parseBundle(bytes: Uint8Array): Bundle {
  try {
    return readBundle(bytes);
  } catch (error) {
    if (error instanceof Malformed) throw new Fault('ledger', 'malformed_bundle', { detail: error.message });
    throw error;
  }
}

type BundleBallots = { leaf: string; code: string }[];

/** Returns the code of the bundle's ballot at the first position where the board is wrong. */
function firstWrongBallot({ hashes, entries }: Board, ballots: BundleBallots): string[] {
  const at = entries?.wrong ?? hashes.findIndex((hash, place) => hash !== ballots[place]?.leaf);
  return ballots[at] ? [ballots[at].code] : [];
}

/** Checks that the board starts with the ledger's ballots, in order. Newer ballots may follow. */
function compareBoard(board: Board, ballots: BundleBallots): void {
  const { hashes } = board;
  const known = new Set(hashes);
  const missing = ballots.filter(({ leaf }) => !known.has(leaf));
  if (missing.length > 0) throw withBallotCodes(new Fault('board', 'left_out', { detail: String(missing.length) }), missing.map(({ code }) => code));
  const at = ballots.findIndex(({ leaf }, place) => leaf !== hashes[place]);
  if (at < 0) return;
  const extra = missingFromBundle(ballots, board);
  throw withBallotCodes(new Fault('complete', 'not_in_ledger'), extra.length > 0 ? extra : [ballots[at]?.code ?? '']);
}

/** Returns the codes of ballots that are on the board but not in the bundle. */
function missingFromBundle(ballots: BundleBallots, { entries, hashes }: Board): string[] {
  const known = new Set(ballots.map(({ leaf }) => leaf));
  return (entries?.entries ?? []).flatMap((entry, at) => (known.has(hashes[at] ?? '') ? [] : [codeIn(entry)]));
}

function withBallotCodes(fault: Fault, codes: readonly string[]): Fault {
  fault.ballots = [...new Set([...fault.ballots, ...codes])].filter((code) => code !== '');
  return fault;
}

type Shown = Pick<AuditRequest, 'definition' | 'statutes'>;

/** Returns the ledger's definition, which must be the one that the user was shown. */
function shownDefinition({ definition, terms }: ElectionReplay, shown: Shown): Definition {
  require(definition !== null && isShown({ definition, terms }, shown), 'life', 'other_definition');
  return definition;
}

/** Whether the user was shown this charter. The terms for its key are not shown. */
function isShown(charter: Charter, { definition, statutes }: Shown): boolean {
  try {
    const { shortCeremony, sharedKey } = charter.terms;
    const terms = { shortCeremony, sharedKey, ...(statutes ?? statutesOf(definition, charter.terms)) };
    return charterDigest(charter) === charterDigest({ definition, terms });
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

interface RecomputedTally {
  sums: Aggregate | null;
  /** The plaintext sums; null until they are decrypted. */
  tally: Sums[] | null;
  parts: number;
  mixed: MixedContest[];
}

/** Verifies every proof of a replayed election, and computes its tally. */
export async function counted(replay: ElectionReplay, definition: Definition, step: Step): Promise<RecomputedTally> {
  const { seal, paper } = replay;
  const withPaper = (online: Sums[]): Sums[] => online.map((sums, at) => paper?.contests?.[at]?.addTo(sums) ?? sums);
  if (!definition.sealing) {
    await step('sums', 0, 1);
    return { sums: null, tally: withPaper(tallyBy(definition, replay, (cells, index) => addUp(cells, replay.answersTo(index)))), parts: 0, mixed: [] };
  }
  if (!seal) return { sums: null, tally: null, parts: 0, mixed: [] };
  const sums = await addUpSealed(replay, seal, (done, of) => step('seals', done, of));
  const mixed = await verifyMixes(replay.mixing?.mixes ?? [], seal, definition.sealing.threshold, step);
  await step('decryption', 0, 1);
  const isOfPaper = paper?.countsAlone && paper.isComplete && replay.decryptsNothing && replay.parts.length === 0;
  const decryption = isOfPaper ? { totals: [] } : decryptionOf(replay, seal, definition.sealing, sums);
  return { sums, tally: decryption && withPaper(sumsOf(definition, replay, decryption, mixed)), parts: replay.parts.length, mixed };
}

function parsePublished(bytes: Uint8Array): PublishedResult {
  try {
    return JSON.parse(new TextDecoder().decode(bytes)) as PublishedResult;
  } catch {
    throw new Fault('result', 'shown_report');
  }
}
