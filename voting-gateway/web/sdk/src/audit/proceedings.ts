/** Replays a meeting's proceedings: its agenda, amendments, decisions, sittings and representatives (docs/SPEC.md, section 28). */
import type { Phase } from '../api/phases.js';
import { unhex } from '../ballot/codec.js';
import { isUsableKey } from '../ballot/strict.js';
import { type Attendance, countQuorum, isMet, type QuorumCount } from './attendance.js';
import { isSound } from './contents.js';
import type { ElectionReplay } from './election.js';
import { require } from './fault.js';
import type { Declaration, Procedure, Proceeding, ProceedingOf } from './proceeding.js';

const MAX_PROCEEDINGS = 10_000;
const MAX_REPRESENTATIVES = 100;
const MAX_REPRESENTATIVE_KEYS = 50;

const UNTIL_CLOSED: Phase[] = ['draft', 'ready', 'scheduled', 'open'];
/** The kinds that are not listed need an open meeting. */
const PHASES: Partial<Record<Proceeding['kind'], Phase[]>> = {
  procedure: ['draft', 'ready'],
  notice: ['draft', 'ready', 'scheduled'],
  topic: UNTIL_CLOSED,
  withdrawal: UNTIL_CLOSED,
  order: UNTIL_CLOSED,
  representative: ['scheduled', 'open'],
};

/** What the proceedings need of their meeting. */
interface Meeting extends ElectionReplay {
  readonly attendance: Attendance;
  readonly votes: ReadonlyMap<string, ElectionReplay & { readonly call: object | null }>;
}

export class Proceedings {
  /** The oldest first. */
  readonly all: Proceeding[] = [];
  /** The topics and amendments, withdrawn or not, by id. */
  readonly items = new Map<string, ProceedingOf<'topic' | 'amendment'>>();
  readonly withdrawn = new Set<string>();
  /** The current key of each representative by pseudonym, and how many they have had. */
  readonly representatives = new Map<string, { key: string; keys: number }>();
  /** The pseudonym behind every key that a representative has had. */
  readonly keys = new Map<string, string>();
  /** The adjournments that ended a sitting which lacked its quorum. */
  readonly inquorate = new Set<Proceeding>();
  procedure: Procedure = { hasCastingVote: false, secondCall: null, allowsRepresentatives: false };
  private isAdjourned = false;
  /** The decisions that stand, by subject and contest. */
  private readonly decided = new Map<string, Declaration>();

  constructor(private readonly meeting: Meeting) {}

  /** Returns the decision that stands on a subject. */
  decisionOn(subject: string, contest = 0): Declaration | undefined {
    return this.decided.get(subject + contest);
  }

  /** Measures the attendance against the quorum that applies now, which may be that of a second call. */
  countQuorum(): QuorumCount {
    const { terms, attendance, rollSize: voters, rollWeight } = this.meeting;
    const rule = (this.inquorate.size > 0 && this.procedure.secondCall) || terms.quorum;
    require(rule !== undefined, 'life', 'no_meeting');
    return countQuorum(rule, [...attendance.attendees().values()], { voters, weight: rollWeight ?? voters });
  }

  /** Refuses what cannot happen between two sittings. */
  requireSitting(): void {
    require(!this.isAdjourned, 'life', 'adjourned');
  }

  requireUndecided(subject: string, contest = 0): void {
    require(!this.decisionOn(subject, contest), 'life', 'already_decided');
  }

  requireNoOpenVote(): void {
    require(![...this.meeting.votes.values()].some(({ call, phase }) => call && phase === 'open'), 'life', 'vote_in_progress');
  }

  apply(proceeding: Proceeding): void {
    const { terms, phase } = this.meeting;
    require(terms.quorum !== undefined, 'life', 'no_meeting');
    require((PHASES[proceeding.kind] ?? ['open']).includes(phase), 'life', 'wrong_phase');
    require(this.all.length < MAX_PROCEEDINGS, 'life', 'too_many_proceedings');
    require(isSound(proceeding), 'life', 'invalid_proceeding');
    this.take(proceeding);
    this.all.push(proceeding);
  }

  private take(proceeding: Proceeding): void {
    switch (proceeding.kind) {
      case 'procedure':
        this.procedure = proceeding;
        break;
      case 'topic':
        this.setTopic(proceeding);
        break;
      case 'withdrawal':
        this.withdraw(proceeding.id);
        break;
      case 'debate':
        this.requireSitting();
        break;
      case 'amendment':
        this.amend(proceeding);
        break;
      case 'decision':
        this.decide(proceeding);
        break;
      case 'retraction':
        this.retract(this.all[proceeding.decision - 1]);
        break;
      case 'adjournment':
        this.adjourn(proceeding);
        break;
      case 'resumption':
        requireInOrder(this.isAdjourned);
        this.isAdjourned = false;
        break;
      case 'representative':
        this.admit(proceeding);
    }
  }

  private isFree(id: string): boolean {
    return !this.items.has(id) && !this.meeting.votes.has(id);
  }

  private setTopic(topic: ProceedingOf<'topic'>): void {
    const { id } = topic;
    requireInOrder(this.isFree(id) || (this.items.get(id)?.kind === 'topic' && !this.withdrawn.has(id)));
    this.requireUndecided(id);
    this.items.set(id, topic);
  }

  private withdraw(id: string): void {
    requireInOrder(this.items.has(id) && !this.withdrawn.has(id));
    this.requireUndecided(id);
    this.withdrawn.add(id);
  }

  private amend(amendment: ProceedingOf<'amendment'>): void {
    const motion = this.meeting.votes.get(amendment.motion);
    this.requireSitting();
    // A vote that was never called can finish only by being cancelled.
    requireInOrder(this.isFree(amendment.id) && motion?.call === null && motion.phase !== 'cancelled');
    this.requireUndecided(amendment.motion);
    this.items.set(amendment.id, amendment);
  }

  private decide(decision: Declaration): void {
    const { subject, contest, manner, hands } = decision;
    const [vote, isCastingVote] = [this.meeting.votes.get(subject), manner === 'casting vote'];
    this.requireSitting();
    this.requireNoOpenVote();
    requireInOrder((!isCastingVote || this.procedure.hasCastingVote) && !this.withdrawn.has(subject));
    this.requireUndecided(subject, contest);
    if (vote?.call && vote.phase !== 'cancelled') {
      // A ballot had its quorum when it was called, and the casting vote only completes it.
      requireInOrder(isCastingVote && vote.report !== null && contest < vote.defined.contests.length && !hands);
    } else {
      const raised = hands ? hands.inFavour + hands.against + (hands.abstaining ?? 0) : 0;
      requireInOrder(contest === 0 && raised <= this.meeting.rollSize);
      require(isMet(this.countQuorum()), 'attendance', 'inquorate');
    }
    this.decided.set(subject + contest, decision);
  }

  private retract(decision: Proceeding | undefined): void {
    requireInOrder(decision?.kind === 'decision' && this.decisionOn(decision.subject, decision.contest) === decision);
    this.decided.delete(decision.subject + decision.contest);
  }

  private adjourn(adjournment: Proceeding): void {
    this.requireNoOpenVote();
    // Only the end of a sitting says whether it had a quorum. Moving the date of an adjourned meeting does not.
    if (!this.isAdjourned && !isMet(this.countQuorum())) this.inquorate.add(adjournment);
    this.isAdjourned = true;
    this.meeting.attendance.endEverybodysAttendance();
  }

  private admit({ pseudonym, key }: ProceedingOf<'representative'>): void {
    const { meeting, representatives } = this;
    const keys = representatives.get(pseudonym)?.keys ?? 0;
    requireInOrder(meeting.terms.proxies !== undefined && this.procedure.allowsRepresentatives);
    require(keys > 0 || !meeting.hasPseudonym(pseudonym), 'voters', 'already_certified');
    require(keys > 0
      ? keys < MAX_REPRESENTATIVE_KEYS
      : representatives.size < MAX_REPRESENTATIVES, 'voters', 'too_many_proceedings');
    require(isUsableKey(unhex(key)), 'voters', 'invalid_key');
    require(!meeting.hasKey(key), 'voters', 'key_in_use');
    representatives.set(pseudonym, { key, keys: keys + 1 });
    this.keys.set(key, pseudonym);
  }
}

function requireInOrder(holds: boolean): asserts holds {
  require(holds, 'life', 'out_of_order');
}
