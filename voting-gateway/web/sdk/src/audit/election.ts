/**
 * Replays one election's ledger entries through the state machine (docs/SPEC.md, sections 13, 21, 22 and 29 to 32). It skips the limits on a
 * definition's texts and numbers, which do not affect the count. `meeting.ts` and `vote.ts` extend it by sections 23 and 28.
 */
import { isOver, type Phase } from '../api/phases.js';
import { isAbsent } from '../ballot/absent.js';
import type { BallotContent, Selection } from '../ballot/ballot.js';
import { codeOfHash } from '../ballot/code.js';
import { concat, encode, hex, u16, u64, unhex } from '../ballot/codec.js';
import type { Definition } from '../ballot/definition.js';
import { summary, type Summary } from '../ballot/election.js';
import { epoch as epochCodec, type Epoch } from '../ballot/genesis.js';
import { PLAIN_QUESTION, questionOf } from '../ballot/statutes.js';
import { isUsableKey } from '../ballot/strict.js';
import { isLine } from '../ballot/text.js';
import { asked } from '../bylaws/asked.js';
import { peopleOnClosedLists } from '../bylaws/cells.js';
import { checkUnderRules } from '../bylaws/check.js';
import { ballotContext, ballotHash, contestsOf, electionHash, open, OpeningError, type Sealing } from '../sealing/index.js';
import { sealedSelections } from '../sealing/ballot.js';
import { Ceremony, CeremonyRefusal, type TrusteeKey } from '../sealing/ceremony/index.js';
import { SHORT_ATTEMPT } from '../sealing/ceremony/messages.js';
import { type Charter, charterContext, hasMeetingTerms, NO_TERMS, type Terms } from '../sealing/charter.js';
import type { PartialDecryption } from '../sealing/decrypt.js';
import { MAX_TOTAL } from '../sealing/dlog.js';
import { Audiences, type Entitlement, type Headcount, headcountIn, headcountOf, isIn, MAX_WEIGHT, type Roll, weigh, weightIn, weightOf } from './audiences.js';
import { Corrections } from './corrections.js';
import { type Determination, Determinations, FIRST_EDITION, LATEST_EDITION, type ListWithdrawal, type StrikeOrder, type TieOrder } from './determinations.js';
import { type Act, type Certification, charterIn, type Entry, type PaperStep, type Restore, type RollExtension, type Withdrawal, type KeyReplacement, type TrusteeAct } from './entries.js';
import { type Check, Fault, require } from './fault.js';
import { digestOf, leafOf, digestOfParts, rootOf } from './hashing.js';
import { faultOf, Mixing } from './mixing.js';
import { Paper, PaperContest } from './paper.js';
import type { Answer } from './selection.js';
import { furtherOf, type TalliedSum, talliedSums } from './tallied.js';
import { acceptCharter, needsEqualWeights, needsRollWeight, requireMixable } from './terms.js';

const MAX_CHALLENGES = 20;
const MAX_VOTERS_PER_ENTRY = 800;
const MAX_REASON_BYTES = 1_000;
const MAX_NAME_BYTES = 300;
const MAX_STRUCK = 10_000;
/** How often the key of a voter who was certified while voting was open can be replaced. */
const MAX_REPLACEMENTS = 20;
const CIPHERTEXT_PREFIX_DIGITS = 32;

/** The code of the ballot that a fault is about. */
export interface About {
  ballot: string;
}

export interface Voter {
  pseudonym: string;
  entitlement: Entitlement;
  /** How many more times the key can be replaced. */
  replaceable: number;
  /** The ballot that counts. */
  counted: { hash: string; ballot: BallotContent } | null;
}

/** The key of a sealed election, and the trustees' keys that verify partial decryptions. */
export interface ElectionKeys {
  sealing: Sealing;
  trustees: TrusteeKey[];
}

/** The block being replayed. */
export interface BlockInfo {
  height: bigint;
  time: bigint;
  epoch: Epoch;
}

const NEXT_PHASE: Partial<Record<Phase, Phase>> = { draft: 'ready', ready: 'scheduled', scheduled: 'open', open: 'closed', tallied: 'published' };

export class ElectionReplay {
  definition: Definition | null = null;
  terms: Terms = NO_TERMS;
  /** The definition with later withdrawals applied. Ballot validation and the count use it. */
  rules: Definition | null = null;
  phase: Phase = 'draft';
  voters = new Map<string, Voter>();
  /** All ballots by hash, in the order of the ledger. */
  ballots = new Map<string, BallotContent>();
  rollSize = 0n;
  /** Total weight of the roll; null if only its size was stated. */
  rollWeight: bigint | null = null;
  acts = 0;
  /** Whether a restore may have lost another close, a strike, or a settlement in which paper wins, and a decryption after it. */
  wasRestoredBeforeClose = false;
  certifications = 0;
  /** Digest of the report that the authorities have certified. */
  report: string | null = null;
  /** The seed for lots: the hash of the block that closed the election. */
  seed: string | null = null;
  seal: ElectionKeys | null = null;
  ceremony: Ceremony | null = null;
  /** The selections of challenged ballots, by ballot hash. */
  challenged = new Map<string, Selection[]>();
  parts: PartialDecryption[] = [];
  /** The mixes of a sealed election, once its ballots are fixed. */
  mixing: Mixing | null = null;
  /** The contests, and then their further sums. */
  tallied: TalliedSum[] = [];
  /** Those of them that too few have answered for them to be decrypted. */
  readonly skipped = new Set<number>();
  paper: Paper | null = null;
  audiences = new Audiences([]);
  readonly corrections = new Corrections();
  readonly determinations = new Determinations();
  /** The ceremony of a shared key. */
  protected shared: Ceremony | null = null;
  /** The entry hashes of mix steps. */
  private mixSteps = new Set<string>();
  /** The end of voting, including extensions. */
  private closes = '';
  private context = '';
  /** The entitlements of the certified voters. */
  protected readonly pseudonyms = new Map<string, Entitlement>();
  /** The certified voters, by pseudonym. */
  protected readonly members = new Map<string, Voter>();
  /** Keys that were replaced. */
  private replaced = new Set<string>();
  private log = '00'.repeat(32);
  /** Whether no further voter can get a key. */
  frozen = false;
  private closedAt: bigint | null = null;
  private seen = new Set<string>();
  private challenges = new Map<string, number>();
  protected place: BlockInfo | null = null;

  constructor(
    readonly id: string,
    protected readonly chain: string,
    protected readonly officers: ReadonlySet<string>,
    protected readonly partition: { number: number; of: number },
  ) {}

  begin(place: BlockInfo, parent: string): void {
    this.place = place;
    if (this.closedAt !== null && this.closedAt === place.height - 1n) this.seed ??= parent;
  }

  /** Applies an entry whose signature was checked. */
  apply(entry: Entry, entryHash: string): void {
    switch (entry.kind) {
      case 'act':
        this.act(entry.content);
        break;
      case 'certify':
        this.certify(entry.content);
        break;
      case 'replace':
        this.replaceKey(entry.content);
        break;
      case 'cast':
        this.cast(entry.content);
        break;
      case 'trustee':
        this.applyTrusteeAct(entry.content, entryHash);
        break;
      case 'challenge':
        this.challenge(entry.content);
    }
    this.extendLog(entryHash);
  }

  protected extendLog(entryHash: string): void {
    this.log = digestOfParts('voting/election-log/v1', unhex(this.log), unhex(entryHash));
  }

  get voted(): Voter[] {
    return [...this.voters.values()].filter(({ counted }) => counted !== null);
  }

  /** Whether the paper is not complete, so that nothing may be decrypted or tallied. */
  get awaitsPaper(): boolean {
    return this.paper?.isComplete === false;
  }

  /** Whether voters can still be struck after the close, so that nothing may be settled, mixed, decrypted or tallied. */
  get awaitsFinalRoll(): boolean {
    return this.phase === 'closed' && this.terms.striking === true && !this.determinations.isRollFinal;
  }

  /** Describes a contest, or a further sum. The methods that take an `index` know both. */
  sumAt(index: number): TalliedSum {
    return this.tallied[index] ?? { ...PLAIN_QUESTION, contest: index, hasVotes: false };
  }

  /** Returns the counted selections in a sum, ascending by pseudonym. */
  answersTo(index: number): Answer[] {
    const sum = this.sumAt(index);
    return this.voted.sort(byPseudonym).flatMap(({ counted, entitlement }) => {
      const [selection, weight] = [counted?.ballot.selections[sum.contest], weightIn(sum, entitlement)];
      return selection && weight > 0n ? { selection, weight } : [];
    });
  }

  /** Returns a sum's turnout, without paper. */
  turnoutOf(index: number): Headcount {
    return headcountIn(this.sumAt(index), this.voted.map(({ entitlement }) => entitlement));
  }

  /** Whether a contest has no result whatever its count. One whose paper is counted alone may turn out to have none either. */
  isWithheld(contest: number): boolean {
    return this.skipped.has(contest) && this.turnoutOf(contest).voters > 0n && this.unopenedIn(contest) === null;
  }

  /** Whether a sealed election has too few ballots for any decryption. */
  get decryptsNothing(): boolean {
    return this.voted.length < (this.defined.sealing?.min_ballots ?? 0);
  }

  /** The contests whose settled paper is in no result unless it is counted alone. */
  get strandedPaper(): number[] {
    const contests = this.paper?.countsAlone ? [] : (this.paper?.contests ?? []);
    return contests.flatMap(({ turnout }, at) => (turnout.voters > 0n && (this.decryptsNothing || this.isWithheld(at)) ? at : []));
  }

  /** Returns the online ballots of a contest that stay sealed while its paper is counted. */
  unopenedIn(contest: number): Headcount | null {
    if (!this.paper?.countsAlone || !this.paper.contests?.[contest]?.turnout.voters || !this.skipped.has(contest)) return null;
    const online = this.turnoutOf(contest);
    return online.voters > 0n ? online : null;
  }

  /** Returns those who may have a part in a sum, without the struck. */
  entitledIn(index: number): Roll {
    const sum = this.sumAt(index);
    const stated = this.audiences.sizes[sum.audience ?? -1] ?? this.roll;
    const struck = headcountIn(sum, [...this.determinations.struck.values()]);
    const less = (all: bigint, some: bigint): bigint => (all > some ? all - some : 0n);
    const voters = less(stated.voters, struck.voters);
    return { voters, weight: weigh(sum, voters, stated.weight === null ? null : less(stated.weight, struck.weight)) };
  }

  /** Like {@link entitledIn}, but in a meeting's vote with the absent members too. */
  membersIn(index: number): Roll {
    return this.entitledIn(index);
  }

  /** Returns those who have a part in a sum only because they voted ahead of a meeting. */
  aheadIn(_index: number): Headcount {
    return { voters: 0n, weight: 0n };
  }

  /** The context that ballots must be bound to. */
  get ballotContext(): string {
    return this.seal ? ballotContext(this.seal.sealing.electionHash) : this.context;
  }

  summary(): Summary {
    return {
      id: this.id,
      context: this.ballotContext,
      phase: this.phase,
      acts: this.acts,
      rollSize: this.rollSize,
      certified: BigInt(this.voters.size),
      ballots: BigInt(this.ballots.size),
      voted: BigInt(this.voted.length),
      log: this.log,
    };
  }

  summaryLeaf(): Uint8Array {
    return leafOf(concat(unhex(this.id), unhex(digestOf('voting/election-summary/v1', summary, this.summary()))));
  }

  get defined(): Definition {
    if (!this.definition) throw new Fault('life', 'unknown_election');
    return this.definition;
  }

  get charter(): Charter {
    return { definition: this.defined, terms: this.terms };
  }

  /** The phase that decides whether its wording can be corrected. */
  protected get shownPhase(): Phase {
    return this.phase;
  }

  private get roll(): Roll {
    return { voters: this.rollSize, weight: this.rollWeight };
  }

  private act({ officer, sequence, act }: { officer: string; sequence: number; act: Act }): void {
    require(this.officers.has(officer), 'life', 'not_an_officer');
    require(this.definition !== null || charterIn(act) !== null, 'life', 'unknown_election');
    require(sequence === this.acts + 1, 'life', 'act_sequence');
    this.perform(act);
    this.acts += 1;
  }

  protected perform(act: Act): void {
    switch (act.do) {
      case 'define':
        this.define({ definition: act.definition, terms: NO_TERMS }, false);
        break;
      case 'define with terms':
        this.define(act.charter, true);
        break;
      case 'roll':
        this.setRoll(act.size, null);
        break;
      case 'weigh roll':
        this.setRoll(act.roll.size, act.roll.weight);
        break;
      case 'extend roll':
        this.extendRoll(act.by);
        break;
      case 'withdraw':
        this.withdraw(act.gone);
        break;
      case 'prolong': {
        require(this.phase === 'scheduled' || this.phase === 'open', 'life', 'wrong_phase');
        const hasEnded = this.defined.timing === 'fixed' && (this.place?.time ?? 0n) >= BigInt(Date.parse(this.closes));
        require(!hasEnded, 'life', 'close_passed');
        this.moveClose(act.until);
        break;
      }
      case 'restore':
        this.restore(act.from);
        break;
      case 'freeze roll':
        this.requireRollChangeable();
        require(this.voters.size > 0, 'life', 'empty_roll');
        [this.rollSize, this.frozen] = [BigInt(this.voters.size), true];
        if (this.rollWeight !== null) this.rollWeight = this.totalWeight();
        this.audiences.freeze();
        this.requireRollFitsTerms();
        break;
      case 'count audiences':
        this.countAudiences(act.sizes);
        break;
      case 'paper':
        this.applyPaperStep(act.step);
        break;
      case 'correct':
        require(this.shownPhase === 'scheduled' || this.shownPhase === 'open', 'life', 'wrong_phase');
        this.corrections.apply(act.correction, this.place?.time ?? 0n);
        break;
      case 'determine':
        this.determine(act.determination);
        break;
      case 'advance':
        this.advance(act.to);
        break;
      case 'close ceremony phase': {
        const { ceremony } = this;
        require(this.phase === 'ready' && ceremony !== null && ceremony.phase !== 'done', 'life', 'wrong_phase');
        runCeremonyStep(() => ceremony.close());
        break;
      }
      case 'tally':
        require(this.phase === 'closed' && this.seed !== null, 'life', 'wrong_phase');
        this.requireFinalRoll();
        require(!this.awaitsPaper, 'paper', 'paper_unfinished');
        [this.report, this.phase] = [act.report, 'tallied'];
        break;
      case 'cancel':
        require(!['tallied', 'published', 'cancelled'].includes(this.phase), 'life', 'wrong_phase');
        this.phase = 'cancelled';
        break;
      default:
        throw new Fault('life', 'no_meeting');
    }
  }

  private determine(determination: Determination): void {
    if (determination === 'final roll' || 'voters' in determination) this.determineRoll(determination);
    else if ('decision' in determination) this.noteDecidedTie(determination);
    else if ('edition' in determination) this.chooseEdition(determination.edition);
    else this.withdrawFromList(determination);
  }

  private chooseEdition(edition: number): void {
    const isOpenMeeting = this.phase === 'open' && this.terms.quorum !== undefined;
    require(['draft', 'ready', 'scheduled'].includes(this.phase) || isOpenMeeting, 'life', 'wrong_phase');
    require(edition === LATEST_EDITION && this.determinations.edition === FIRST_EDITION && !this.terms.vote, 'life', 'invalid_edition');
    this.determinations.edition = edition;
  }

  private withdrawFromList(withdrawal: ListWithdrawal): void {
    const { contest, person, reason } = withdrawal;
    require(this.phase === 'scheduled' || this.phase === 'open' || this.phase === 'closed', 'life', 'wrong_phase');
    const isListed = person < peopleOnClosedLists(this.terms.bylaws?.[contest] ?? {}).length;
    require(isListed && !this.determinations.hasWithdrawn(contest, person), 'life', 'no_such_person');
    require(isLine(reason, MAX_REASON_BYTES), 'life', 'invalid_reason');
    this.determinations.withdrawals.push(withdrawal);
  }

  private determineRoll(determination: StrikeOrder | 'final roll'): void {
    require(this.terms.striking === true, 'voters', 'striking_not_announced');
    require(!this.determinations.isRollFinal, 'voters', 'roll_final');
    require(this.phase === 'closed' || (this.phase === 'open' && determination !== 'final roll'), 'voters', 'wrong_phase');
    if (determination !== 'final roll') this.strike(determination);
    else {
      this.determinations.isRollFinal = true;
      if (!this.paper) this.fixBallots();
    }
  }

  private strike({ voters, reason }: StrikeOrder): void {
    const { struck, strikes, withoutKey } = this.determinations;
    require(voters.length >= 1 && voters.length <= MAX_VOTERS_PER_ENTRY && struck.size + voters.length <= MAX_STRUCK, 'voters', 'invalid_strike');
    require(isLine(reason, MAX_REASON_BYTES), 'voters', 'invalid_reason');
    const before = this.voted.length;
    for (const { pseudonym, entitlement } of voters) {
      const voter = this.members.get(pseudonym);
      this.requireNotStruck(pseudonym, 'voters');
      const fits = this.audiences.isValid(entitlement) && (voter?.entitlement ?? entitlement) === entitlement;
      require(fits && !this.paper?.marks.has(pseudonym), 'voters', 'invalid_strike');
      struck.set(pseudonym, entitlement);
      if (voter) voter.counted = null;
      else {
        withoutKey.push(entitlement);
        this.audiences.tally(entitlement, 1n);
      }
    }
    this.audiences.requireRoom(this.roll, 'voters');
    strikes.push({ voters: voters.length, ballots: before - this.voted.length, reason });
  }

  /** Whether the count waits for this very decision is checked later, once the sums are verified. */
  private noteDecidedTie({ contest, decision }: TieOrder): void {
    require(isLine(decision.by, MAX_NAME_BYTES), 'life', 'invalid_reason');
    const isDecrypted = this.parts.length >= (this.defined.sealing?.threshold ?? 0) || (this.decryptsNothing && this.paper?.countsAlone === true);
    const isCounting = this.phase === 'closed' && this.seed !== null && !this.awaitsFinalRoll && !this.awaitsPaper && isDecrypted;
    require(isCounting && this.terms.bylaws?.[contest]?.ties?.at(-1) === 'person', 'result', 'no_such_tie');
    this.determinations.ties.push({ contest, decision, rules: this.rules ?? this.defined, withdrawals: [...this.determinations.withdrawals] });
  }

  private requireNotStruck(pseudonym: string, check: Check, about?: About): void {
    require(!this.determinations.struck.has(pseudonym), check, 'voter_struck', about);
  }

  requireFinalRoll(): void {
    require(!this.awaitsFinalRoll, 'voters', 'roll_not_final');
  }

  private restore({ until }: Restore): void {
    require(this.phase !== 'published' && this.phase !== 'cancelled', 'life', 'wrong_phase');
    this.wasRestoredBeforeClose ||= !isOver(this.phase) || (this.phase === 'closed' && (this.paper?.precedence === 'paper-wins' || this.terms.striking === true));
    if (until === null) return;
    require(this.phase === 'scheduled' || this.phase === 'open', 'life', 'wrong_phase');
    this.moveClose(until);
  }

  private moveClose(until: string): void {
    require(Date.parse(until) > Date.parse(this.closes), 'life', 'close_not_later');
    this.closes = until;
  }

  private setRoll(size: bigint, weight: bigint | null): void {
    this.requireRollChangeable();
    require(size >= BigInt(this.voters.size) && (size > 0n || this.phase === 'draft'), 'life', 'roll_below_certified');
    [this.rollSize, this.rollWeight] = [size, weight];
    require(!this.isOutweighed(), 'life', 'roll_below_weight');
    require(weight === null || !this.defined.sealing || weight <= this.maxTotalWeight(), 'life', 'sealed_weight');
    if (this.phase !== 'draft') this.requireRollFitsTerms();
  }

  protected requireRollFitsTerms(): void {
    require(this.rollWeight !== null || !needsRollWeight(this.charter), 'life', 'roll_not_weighed');
    requireMixable(this.charter, this.rollSize, (this.rollWeight ?? this.rollSize) === this.rollSize && this.totalWeight() === BigInt(this.voters.size));
    this.requireLargeAudiences();
  }

  private requireLargeAudiences(): void {
    this.audiences.requireAtLeast(this.defined.sealing?.min_ballots ?? 1);
  }

  private countAudiences(sizes: Headcount[]): void {
    require(['draft', 'ready', 'scheduled', 'open'].includes(this.phase), 'life', 'wrong_phase');
    require(!this.frozen, 'life', 'roll_frozen');
    this.audiences.declare(sizes, this.rollSize, this.phase === 'open');
    if (this.phase !== 'draft') this.requireLargeAudiences();
  }

  protected applyPaperStep(step: PaperStep): void {
    const { paper } = this;
    require(paper !== null, 'paper', 'no_paper');
    const isMarking = typeof step !== 'string' && !('teller' in step);
    require(this.phase === 'closed' || (this.phase === 'open' && isMarking), 'paper', 'wrong_phase');
    if (!isMarking) this.requireFinalRoll();
    if (step === 'settle') this.settle(paper);
    else if (step === 'settle alone') this.settleAlone(paper);
    else if ('teller' in step) paper.count(step.contest, step.teller, step.figures);
    else if ('unmark' in step) paper.unmark(step.unmark);
    else {
      for (const { pseudonym } of step.mark) this.requireNotStruck(pseudonym, 'paper');
      paper.mark(step.mark);
      this.audiences.requireRoom(this.roll, 'paper');
    }
  }

  private settle(paper: Paper): void {
    paper.requireUnsettled();
    const twice = this.voted.filter(({ pseudonym }) => paper.marks.has(pseudonym));
    paper.twice = new Set(twice.map(({ pseudonym }) => pseudonym));
    if (paper.precedence === 'paper-wins') for (const voter of twice) voter.counted = null;
    this.fixBallots();
    const { counted } = paper;
    paper.contests = this.defined.contests.map((contest, at) => new PaperContest(asked(contest, this.terms, at), headcountIn(this.sumAt(at), counted), this.isWithheld(at)));
  }

  /** Has the paper counted where the online ballots are too few to be decrypted (22.6). */
  private settleAlone(paper: Paper): void {
    if (paper.contests === null) this.settle(paper);
    else require(this.decryptsNothing && !paper.countsAlone, 'paper', 'paper_settled');
    require(this.strandedPaper.length > 0, 'paper', 'paper_contest');
    if (this.decryptsNothing) {
      for (const at of this.defined.contests.keys()) this.skipped.add(at);
      this.fixBallots();
    }
    paper.countAlone();
  }

  private extendRoll({ voters, weight, reason }: RollExtension): void {
    require(this.phase === 'scheduled' || this.phase === 'open', 'life', 'wrong_phase');
    require(!this.frozen, 'life', 'roll_frozen');
    require(reason.trim() !== '' && new TextEncoder().encode(reason).length <= MAX_REASON_BYTES, 'life', 'invalid_reason');
    require(weight >= voters && weight <= voters * MAX_WEIGHT, 'life', 'extension_weight');
    this.rollSize += voters;
    if (this.rollWeight !== null) this.rollWeight += weight;
    require(this.rollWeight === null || !this.defined.sealing || this.rollWeight <= this.maxTotalWeight(), 'life', 'sealed_weight');
    requireMixable(this.charter, this.rollSize, weight === voters);
  }

  private withdraw({ contest, option, reason }: Withdrawal): void {
    require(this.phase === 'scheduled' || this.phase === 'open' || this.phase === 'closed', 'life', 'wrong_phase');
    const rules = this.rules ?? this.defined;
    const target = rules.contests[contest];
    require(target !== undefined && option < target.options.length, 'life', 'unknown_option');
    require(!target.withdrawn.includes(option), 'life', 'option_withdrawn');
    const withdrawn = [...target.withdrawn, option].sort((one, other) => one - other);
    require(target.options.length - withdrawn.length >= (this.phase === 'closed' ? 1 : target.min), 'life', 'too_few_stand');
    require(reason.trim() !== '' && new TextEncoder().encode(reason).length <= MAX_REASON_BYTES, 'life', 'invalid_reason');
    this.rules = { ...rules, contests: rules.contests.map((own, at) => (at === contest ? { ...own, withdrawn } : own)) };
  }

  /** Whether the total weight exceeds the stated one, assuming weight 1 for each uncertified voter. */
  private isOutweighed(): boolean {
    const struck = headcountOf(this.determinations.withoutKey);
    return this.rollWeight !== null && this.totalWeight() + struck.weight + this.rollSize - BigInt(this.voters.size) - struck.voters > this.rollWeight;
  }

  private requireRollChangeable(): void {
    require(['draft', 'ready', 'scheduled'].includes(this.phase), 'life', 'wrong_phase');
    require(!this.frozen, 'life', 'roll_frozen');
  }

  protected define(charter: Charter, hasTerms: boolean): void {
    const { definition } = charter;
    require(this.phase === 'draft' || this.phase === 'ready', 'life', 'wrong_phase');
    require(definition.id === this.id, 'life', 'invalid_definition');
    this.shared = acceptCharter(charter, hasTerms, this.chain);
    require(!hasMeetingTerms(charter.terms) || this.partition.of === 1, 'life', 'meeting_mismatch');
    require(this.voters.size === 0 || definition.registrar === this.definition?.registrar, 'life', 'wrong_phase');
    const { audiences, paper } = charter.terms;
    if (JSON.stringify(audiences) !== JSON.stringify(this.audiences.names)) {
      require(this.voters.size === 0, 'life', 'wrong_phase');
      this.audiences = new Audiences(audiences);
    }
    this.paper = paper && new Paper(paper, this.audiences, this.pseudonyms);
    [this.definition, this.phase, this.ceremony, this.closes] = [definition, 'draft', null, definition.end_date];
    [this.rules, this.terms, this.context] = [definition, charter.terms, charterContext(charter, this.chain)];
    this.tallied = talliedSums(charter.terms, definition.contests.length);
    this.corrections.define(charter);
  }

  protected advance(to: Phase): void {
    const { timing, start_date: opens, sealing } = this.defined;
    const time = this.place?.time ?? 0n;
    require(NEXT_PHASE[this.phase] === to, 'life', 'wrong_phase');
    if (to === 'ready') {
      require(this.rollSize > 0n, 'life', 'empty_roll');
      const needsWeight = this.defined.contests.some(({ thresholds }) => thresholds.quorum_of === 'weight' && thresholds.quorum_percent > 0);
      require(this.rollWeight !== null || !needsWeight, 'life', 'roll_not_weighed');
      require(this.rollWeight === null || !sealing || this.rollWeight <= this.maxTotalWeight(), 'life', 'sealed_weight');
      this.requireRollFitsTerms();
      if (sealing) this.ceremony = this.shared ?? this.startCeremony();
    }
    if (to === 'scheduled' && sealing) this.seal = this.deriveKeys();
    const tooEarly = (due: string): boolean => timing === 'fixed' && time < BigInt(Date.parse(due));
    if (to === 'open') require(!tooEarly(opens), 'life', 'too_early');
    if (to === 'closed') {
      require(!tooEarly(this.closes), 'life', 'too_early');
      this.closedAt = this.place?.height ?? null;
      if (!this.paper && !this.terms.striking) this.fixBallots();
    }
    this.phase = to;
  }

  /** Decides which sums of a sealed election are skipped, and makes the first lists of the mixed ones. */
  private fixBallots(): void {
    const { sealing, contests } = this.defined;
    if (!sealing || !this.seal) return;
    for (const at of contests.keys()) {
      const hasTooFew = this.sumAt(at).audience === null ? this.hasSmallClass(at, sealing.min_ballots) : this.turnoutOf(at).voters < sealing.min_ballots;
      if (hasTooFew) this.skipped.add(at);
      // A further sum of no ballots is known without a decryption.
      for (const index of furtherOf(this.tallied, at)) if (this.skipped.has(at) || this.turnoutOf(index).voters === 0n) this.skipped.add(index);
    }
    const answers = contests.map((_, at) => (this.skipped.has(at) ? null : this.answersTo(at)));
    this.mixing = new Mixing(this.seal.sealing, this.seal.trustees, sealing, this.voted.length, answers);
  }

  /**
   * Whether a contest's sums, or differences between them, would be those of fewer than `least` ballots. Its voters are sorted by which
   * of the audiences with a sum they are in, and every such class must be large enough, even that of those who are in none.
   */
  private hasSmallClass(contest: number, least: number): boolean {
    const audiences = this.tallied.flatMap((sum) => (sum.contest === contest && sum.hasVotes ? (sum.audience ?? []) : []));
    const classes = new Map<string, number>();
    for (const { entitlement } of audiences.length > 0 ? this.voted : []) {
      const own = audiences.filter((audience) => isIn(entitlement, audience)).join();
      classes.set(own, (classes.get(own) ?? 0) + 1);
    }
    return [...classes.values()].some((ballots) => ballots < least);
  }

  /** Starts a ceremony. Its attempt number is the sequence number of the current act. */
  private startCeremony(): Ceremony {
    const { threshold = 0, trustees = [] } = this.defined.sealing ?? {};
    const attempt = this.acts + 1 + (this.terms.shortCeremony ? SHORT_ATTEMPT : 0);
    const setup = { parameters: { trustees: trustees.length, threshold }, context: this.context, attempt, trustees: trustees.map(({ key }) => key) };
    return runCeremonyStep(() => new Ceremony(setup));
  }

  /** H_E covers definition, key, ceremony, the voters certified so far and the authorities. */
  protected deriveKeys(): ElectionKeys {
    const outcome = this.ceremony?.outcome();
    require(outcome !== undefined && outcome !== null, 'seals', 'ceremony_unfinished');
    require(this.totalWeight() <= this.maxTotalWeight(), 'voters', 'sealed_weight');
    const voters = [...this.voters].sort(([, one], [, other]) => byPseudonym(one, other));
    const leaves = voters.map(([key, { pseudonym, entitlement }]) => leafOf(concat(unhex(pseudonym), unhex(key), encode(u64, entitlement))));
    const authorities = this.place ? digestOf('voting/epoch/v1', epochCodec, this.place.epoch) : '';
    const { parameters, key, transcript: ceremony } = outcome;
    const hash = electionHash({ parameters, context: this.context, key, ceremony, roll_root: hex(rootOf(leaves)), authorities });
    const contests = contestsOf(this.defined.contests, this.terms);
    require(contests !== null, 'seals', 'invalid_definition');
    return { sealing: { id: this.id, electionHash: hash, key, contests }, trustees: outcome.trustees };
  }

  private totalWeight = (): bigint => [...this.voters.values()].reduce((sum, { entitlement }) => sum + weightOf(entitlement), 0n);

  /** Returns the largest total weight whose sums can still be decrypted, given the highest score. */
  protected maxTotalWeight(): bigint {
    return MAX_TOTAL / this.defined.contests.reduce((most, { max_score: score }) => (BigInt(score) > most ? BigInt(score) : most), 1n);
  }

  private certify({ voters, registrar }: Certification): void {
    const { registrar: named, sealing } = this.defined;
    const { number, of } = this.partition;
    require(['draft', 'ready', 'scheduled', 'open'].includes(this.phase), 'voters', 'wrong_phase');
    require(registrar === named, 'voters', 'not_the_registrar');
    require(!this.frozen, 'voters', 'roll_frozen');
    require(voters.length >= 1 && voters.length <= MAX_VOTERS_PER_ENTRY, 'voters', 'certification_size');
    require(BigInt(this.voters.size + voters.length + this.determinations.withoutKey.length) <= this.rollSize, 'voters', 'roll_full');
    for (const { pseudonym, key, weight: entitlement } of voters) {
      require(of === 1 || partitionOf(pseudonym, of) === number, 'voters', 'other_partition');
      require(this.audiences.isValid(entitlement), 'voters', 'invalid_weight');
      require(isUsableKey(unhex(key)), 'voters', 'invalid_key');
      this.requireNotStruck(pseudonym, 'voters');
      require(!this.hasPseudonym(pseudonym), 'voters', 'already_certified');
      require(!this.hasKey(key), 'voters', 'key_in_use');
      this.enrol(key, { pseudonym, entitlement, replaceable: this.replacementsNow(), counted: null });
    }
    require(!this.isOutweighed(), 'voters', 'roll_outweighed');
    if (sealing) require(this.totalWeight() <= this.maxTotalWeight(), 'voters', 'sealed_weight');
    require(!needsEqualWeights(this.charter) || voters.every(({ weight }) => weightOf(weight) === 1n), 'voters', 'mix_weight');
    for (const { pseudonym, weight: entitlement } of voters) {
      const marked = this.paper?.marks.get(pseudonym);
      if (marked === undefined) this.audiences.tally(entitlement, 1n);
      else require(marked === entitlement, 'voters', 'paper_mismatch');
    }
    this.audiences.requireRoom(this.roll, 'voters');
    this.certifications += 1;
  }

  protected enrol(key: string, voter: Voter): Voter {
    this.pseudonyms.set(voter.pseudonym, voter.entitlement);
    this.members.set(voter.pseudonym, voter);
    this.voters.set(key, voter);
    return voter;
  }

  /** How many replacements a voter gets who is certified now. In a phase that gives none, no key can be replaced. */
  protected replacementsNow(): number {
    return this.phase === 'open' ? MAX_REPLACEMENTS : 0;
  }

  protected hasVotedInPerson({ counted }: Voter): boolean {
    return counted !== null;
  }

  private replaceKey({ from, to, registrar }: KeyReplacement): void {
    require(this.replacementsNow() > 0, 'voters', 'wrong_phase');
    require(registrar === this.defined.registrar, 'voters', 'not_the_registrar');
    const voter = this.voterOf(from);
    this.requireNotStruck(voter.pseudonym, 'voters');
    require(!this.hasVotedInPerson(voter) || this.defined.revote === 'last-counts', 'voters', 'already_voted');
    require(voter.replaceable > 0, 'voters', 'key_stays');
    require(isUsableKey(unhex(to)), 'voters', 'invalid_key');
    require(!this.hasKey(to), 'voters', 'key_in_use');
    this.voters.delete(from);
    this.replaced.add(from);
    this.voters.set(to, voter);
    voter.replaceable -= 1;
  }

  hasPseudonym(pseudonym: string): boolean {
    return this.pseudonyms.has(pseudonym);
  }

  /** Whether anybody has this key, or had it before it was replaced. */
  hasKey(key: string): boolean {
    return this.voters.has(key) || this.replaced.has(key);
  }

  protected isCurrent(key: string): boolean {
    return this.voters.has(key);
  }

  /** Returns the voter who currently holds a key. */
  protected voterOf(key: string, about?: About): Voter {
    require(!this.replaced.has(key), 'voters', 'key_replaced', about);
    const voter = this.voters.get(key);
    require(voter !== undefined, 'voters', 'key_not_certified', about);
    return voter;
  }

  /** Validates and records a ballot. The proofs of sealed ballots are verified later, in batches. */
  private cast(ballot: BallotContent): void {
    const hash = ballotHash(ballot);
    const about = { ballot: codeOfHash(hash) };
    const { contests } = this.rules ?? this.defined;
    require(!this.ballots.has(hash), 'ballots', 'duplicate_ballot', about);
    require(this.phase === 'open', 'ballots', 'wrong_phase', about);
    require(ballot.context === this.ballotContext, 'ballots', 'wrong_context', about);
    const voter = this.admit(ballot, about);
    this.requireNotStruck(voter.pseudonym, 'ballots', about);
    this.requireEntitled(voter, ballot, about);
    if (this.seal) {
      require(!this.challenged.has(hash), 'tests', 'ballot_voided', about);
      this.recordCiphertexts(ballot, about);
    } else {
      require(ballot.selections.length === contests.length, 'ballots', 'wrong_contests', about);
      for (const [at, contest] of contests.entries()) {
        if (weightIn(questionOf(this.terms, at), voter.entitlement) === 0n) continue;
        const refusal = checkUnderRules(ballot.selections[at] ?? 'blank', asked(contest, this.terms, at));
        require(refusal === null, 'ballots', refusal ?? '', about);
      }
    }
    voter.counted = { hash, ballot };
    this.ballots.set(hash, ballot);
  }

  /** Checks a ballot's key and sequence. Returns the voter for whom it counts. */
  protected admit({ voter: key, sequence }: BallotContent, about: About): Voter {
    const voter = this.voterOf(key, about);
    require(sequence >= 1, 'ballots', 'stale_sequence', about);
    requireLater(sequence, voter, this.defined, about);
    return voter;
  }

  private requireEntitled({ pseudonym, entitlement }: Voter, { selections }: BallotContent, about: About): void {
    require(!this.paper?.marks.has(pseudonym) || this.paper.precedence === 'online-wins', 'ballots', 'voted_on_paper', about);
    if (selections.length !== this.defined.contests.length) return;
    for (const [at, selection] of selections.entries()) {
      const question = questionOf(this.terms, at);
      if (question.audience === null) continue;
      const mayAnswer = weightIn(question, entitlement) > 0n;
      require(mayAnswer !== isAbsent(selection), 'ballots', mayAnswer ? 'unanswered' : 'not_entitled', about);
    }
  }

  /** Records a ballot's ciphertexts, and refuses any that appeared before. */
  private recordCiphertexts(ballot: BallotContent, about: About): void {
    const sealed = sealedSelections(ballot, this.seal?.sealing.contests ?? []);
    require(Array.isArray(sealed), 'seals', 'sealed_open', about);
    for (const { ciphertext } of sealed.flatMap((selection) => selection?.options ?? [])) {
      const alpha = ciphertext.alpha.slice(0, CIPHERTEXT_PREFIX_DIGITS);
      require(!this.seen.has(alpha), 'ballots', 'ciphertext_seen', about);
      this.seen.add(alpha);
    }
  }

  private challenge({ ballot, opening }: { ballot: BallotContent; opening: Parameters<typeof open>[2] }): void {
    const hash = ballotHash(ballot);
    const about = { ballot: codeOfHash(hash) };
    require(this.phase === 'open', 'tests', 'wrong_phase', about);
    require(this.isCurrent(ballot.voter), 'tests', this.hasKey(ballot.voter) ? 'key_replaced' : 'key_not_certified', about);
    const { seal } = this;
    require(seal !== null, 'tests', 'not_sealed', about);
    require(!this.challenged.has(hash), 'tests', 'ballot_voided', about);
    this.recordCiphertexts(ballot, about);
    const made = (this.challenges.get(ballot.voter) ?? 0) + 1;
    require(made <= MAX_CHALLENGES, 'tests', 'too_many_challenges', about);
    try {
      this.challenged.set(hash, open(seal.sealing, ballot, opening));
    } catch (error) {
      if (error instanceof OpeningError) throw new Fault('tests', error.code, about);
      throw error;
    }
    this.challenges.set(ballot.voter, made);
  }

  /** Applies a trustee's step. The proofs of mixes and decryptions are verified later, once the ballots are. */
  private applyTrusteeAct({ trustee: key, step }: TrusteeAct, entryHash: string): void {
    const { sealing } = this.defined;
    const number = (sealing?.trustees.findIndex((known) => known.key === key) ?? -1) + 1;
    require(number > 0, 'life', 'not_a_trustee');
    if ('message' in step) {
      const { ceremony } = this;
      require(this.phase === 'ready' && ceremony !== null, 'seals', 'wrong_phase', { trustee: number });
      require(step.message.message.trustee === number, 'seals', 'not_a_trustee', { trustee: number });
      runCeremonyStep(() => ceremony.apply(step.message));
      return;
    }
    const { mixing, place, parts } = this;
    require(!this.mixSteps.has(entryHash), 'mixes', 'duplicate_ballot', { trustee: number });
    this.requireFinalRoll();
    require(this.phase !== 'closed' || !this.awaitsPaper, 'paper', 'paper_unfinished', { trustee: number });
    require(this.phase === 'closed' && mixing !== null && place !== null, 'decryption', 'wrong_phase', { trustee: number });
    if ('mix' in step) {
      runMixStep(step.mix.do === 'shares' ? 'decryption' : 'mixes', () => mixing.apply(number, step.mix, place, parts.length));
      this.mixSteps.add(entryHash);
      return;
    }
    require(step.part.trustee === number, 'decryption', 'not_a_trustee', { trustee: number });
    if (mixing.mixes.length > 0) runMixStep('decryption', () => mixing.admitPartial(number, parts.length));
    this.parts.push(step.part);
  }
}

/** Checks that a ballot with this sequence may replace the voter's counted one, if they have one. */
export function requireLater(sequence: number, { counted }: Voter, { revote }: Definition, about: About): void {
  if (!counted) return;
  require(revote === 'last-counts', 'ballots', 'already_voted', about);
  require(sequence > counted.ballot.sequence, 'ballots', 'stale_sequence', about);
}

const byPseudonym = (one: Voter, other: Voter): number => (one.pseudonym < other.pseudonym ? -1 : 1);

/** Runs a ceremony operation, and converts its refusal to a `Fault`. */
function runCeremonyStep<T>(act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (error instanceof CeremonyRefusal) throw new Fault('seals', error.code, { trustee: error.trustee });
    throw error;
  }
}

function runMixStep(check: Check, act: () => void): void {
  try {
    act();
  } catch (error) {
    throw faultOf(check, error);
  }
}

function partitionOf(pseudonym: string, partitions: number): number {
  const digits = digestOfParts('voting/partition/v1', unhex(pseudonym)).slice(0, 16);
  return Number(BigInt(`0x${digits}`) % BigInt(partitions));
}

/** The chain of a partition. */
export const chainOf = (genesisDigest: string, partition: number): string => digestOfParts('voting/chain/v1', unhex(genesisDigest), encode(u16, partition));

