/** Replays a vote, which takes its members, keys and trustees from its meeting (docs/SPEC.md, 23.2 and 23.3). */
import type { Phase } from '../api/phases.js';
import type { BallotContent } from '../ballot/ballot.js';
import { encode, equal } from '../ballot/codec.js';
import { ceremonyRecord } from '../sealing/ceremony/messages.js';
import type { Charter } from '../sealing/charter.js';
import { type Attendance, type Attendee, isMet, type QuorumCount } from './attendance.js';
import { type Entitlement, type Headcount, headcountIn, headcountOf, isIn, type Roll, weigh, weightOf } from './audiences.js';
import { type About, ElectionReplay, type Voter } from './election.js';
import type { Act, Entry, PaperStep } from './entries.js';
import { require } from './fault.js';
import type { Proceedings } from './proceedings.js';
import { proxyOf, requireReplaces } from './proxies.js';
import { requireMixable } from './terms.js';

const ACTS_OF_THE_MEETING: readonly Act['do'][] = [
  'roll',
  'weigh roll',
  'freeze roll',
  'extend roll',
  'count audiences',
  'attendance',
];

/** What a vote needs of its meeting. */
export interface Meeting extends ElectionReplay {
  readonly attendance: Attendance;
  readonly votes: ReadonlyMap<string, VoteReplay>;
  readonly proceedings: Proceedings;
  signerOf(key: string): string | undefined;
  memberFor(ballot: BallotContent, about: About): Voter;
}

/** The size of a roll, and of each of its audiences. */
interface Sizes {
  all: Headcount;
  audiences: Headcount[];
}

/** The attendance when a vote was called. */
export interface Call {
  present: Headcount;
  represented: Headcount;
  /** The members who did not attend, but had voted ahead. */
  ahead: Headcount;
  quorum: QuorumCount;
  /** The meeting's whole roll. */
  roll: Sizes;
}

export class VoteReplay extends ElectionReplay {
  /** Whether the vote was worded before the meeting opened. */
  isPrepared = false;
  call: Call | null = null;
  /** The attendees at the call, until the vote is finished. */
  private attendees = new Map<string, Attendee>();
  /** The entitlements of those who had voted ahead and did not attend at the call. */
  private ahead: Entitlement[] = [];

  constructor(
    readonly meeting: Meeting,
    ...election: ConstructorParameters<typeof ElectionReplay>
  ) {
    super(...election);
  }

  override apply(entry: Entry, entryHash: string): void {
    require(entry.kind !== 'certify' && entry.kind !== 'replace', 'voters', 'not_in_a_meeting');
    super.apply(entry, entryHash);
    if (this.phase === 'published' || this.phase === 'cancelled') this.attendees.clear();
  }

  override membersIn(index: number): Roll {
    if (!this.call) return super.membersIn(index);
    const sum = this.sumAt(index);
    const { voters, weight } = this.call.roll.audiences[sum.audience ?? -1] ?? this.call.roll.all;
    return { voters, weight: weigh(sum, voters, weight) };
  }

  override aheadIn(index: number): Headcount {
    return headcountIn(this.sumAt(index), this.ahead);
  }

  /** A vote is a draft until it opens. Its meeting's announcement makes it public. */
  protected override get shownPhase(): Phase {
    return this.phase === 'draft' ? this.meeting.phase : this.phase;
  }

  protected override perform(act: Act): void {
    require(!ACTS_OF_THE_MEETING.includes(act.do) && !(act.do === 'advance' && act.to === 'ready'), 'life', 'not_in_a_meeting');
    if (act.do === 'open vote') this.open(act.vote.charter, act.vote.isAhead);
    else if (act.do === 'call vote') {
      require(this.phase === 'open' && !this.call, 'life', 'wrong_phase');
      this.takeAttendance();
    } else super.perform(act);
  }

  protected override define(charter: Charter, hasTerms: boolean): void {
    const before = this.definition && wordingOf(this.charter);
    super.define(charter, hasTerms);
    require(this.terms.vote?.meeting === this.meeting.id, 'life', 'meeting_mismatch');
    this.isPrepared =
      ['draft', 'ready', 'scheduled'].includes(this.meeting.phase) || (this.isPrepared && before === wordingOf(charter));
  }

  private open(charter: Charter, isAhead: boolean): void {
    require(charter.terms.vote !== undefined, 'life', 'invalid_definition');
    this.define(charter, true);
    require(this.meeting.phase === 'scheduled' || this.meeting.phase === 'open', 'life', 'no_meeting');
    require(this.fitsMeeting(), 'life', 'meeting_mismatch');
    if (isAhead) this.takeRoll(this.wholeRoll());
    else this.takeAttendance();
    if (this.defined.sealing) {
      this.ceremony = this.shared;
      this.seal = this.deriveKeys();
    }
    this.determinations.edition = this.meeting.determinations.edition;
    this.phase = 'open';
  }

  private fitsMeeting(): boolean {
    const { meeting } = this;
    const { audiences, sharedKey, vote } = this.terms;
    const { sealing } = this.defined;
    const sharesKey = (): boolean =>
      sharedKey !== null &&
      meeting.ceremony !== null &&
      isSame(sealing, meeting.definition?.sealing) &&
      equal(encode(ceremonyRecord, sharedKey), encode(ceremonyRecord, meeting.ceremony.record));
    return (
      (audiences.length === 0 || isSame(audiences, meeting.terms.audiences)) &&
      (!sealing || sharesKey()) &&
      (!vote?.follows || Boolean(meeting.votes.get(vote.follows)?.call))
    );
  }

  /** Calls the vote. */
  private takeAttendance(): void {
    const { meeting } = this;
    const { proceedings } = meeting;
    require(meeting.phase === 'open', 'life', 'no_meeting');
    proceedings.requireSitting();
    proceedings.requireUndecided(this.id);
    proceedings.requireNoOpenVote();
    const quorum = proceedings.countQuorum();
    require(isMet(quorum), 'attendance', 'inquorate');

    this.attendees = meeting.attendance.attendees();
    const [attendees, roll] = [[...this.attendees.values()], this.wholeRoll()];
    const present = attendees.flatMap(({ entitlement, proxy }) => (proxy === 0 ? entitlement : []));
    const represented = attendees.flatMap(({ entitlement, proxy }) => (proxy > 0 ? entitlement : []));
    const ahead = this.voted.flatMap(({ pseudonym, entitlement }) => (this.attendees.has(pseudonym) ? [] : entitlement));
    const entitled = [...present, ...represented, ...ahead];
    const audiences = this.terms.audiences.map((_, audience) => headcountOf(entitled.filter((one) => isIn(one, audience))));
    this.takeRoll({ all: headcountOf(entitled), audiences });
    this.ahead = ahead;
    this.call = { present: headcountOf(present), represented: headcountOf(represented), ahead: headcountOf(ahead), quorum, roll };
  }

  private wholeRoll(): Sizes {
    const { rollSize: voters, rollWeight, audiences } = this.meeting;
    return { all: { voters, weight: rollWeight ?? voters }, audiences: this.terms.audiences.length > 0 ? audiences.sizes : [] };
  }

  private takeRoll({ all: { voters, weight }, audiences }: Sizes): void {
    const { sealing } = this.defined;
    const least = sealing?.min_ballots ?? 1;
    require(voters > 0n, 'life', 'empty_roll');
    require(voters >= least, 'life', 'roll_below_min_ballots');
    require(!sealing || weight <= this.maxTotalWeight(), 'life', 'sealed_weight');
    requireMixable(this.charter, voters, weight === voters);
    const areLargeEnough = this.tallied.every(({ audience }) => audience === null || (audiences[audience]?.voters ?? 0n) >= least);
    require(areLargeEnough, 'life', 'audience_too_small');
    [this.rollSize, this.rollWeight, this.audiences.sizes] = [voters, weight, audiences];
  }

  protected override advance(to: Phase): void {
    require(this.phase !== 'open' || to !== 'closed' || this.call !== null, 'life', 'not_called');
    super.advance(to);
  }

  protected override applyPaperStep(step: PaperStep): void {
    if (
      this.paper?.contests === null &&
      typeof step !== 'string' &&
      'mark' in step &&
      (this.phase === 'open' || this.phase === 'closed')
    ) {
      require(this.call !== null, 'paper', 'not_called');
      for (const { pseudonym } of step.mark) {
        const member = this.attendees.get(pseudonym) ?? this.members.get(pseudonym);
        require(member !== undefined, 'paper', 'not_present');
        this.join(pseudonym, member.entitlement);
      }
    }
    super.applyPaperStep(step);
  }

  override hasKey(key: string): boolean {
    return this.meeting.hasKey(key);
  }

  protected override isCurrent(key: string): boolean {
    return this.meeting.signerOf(key) !== undefined;
  }

  protected override admit(ballot: BallotContent, about: About): Voter {
    const { pseudonym, entitlement } = this.meeting.memberFor(ballot, about);
    const [proxy, hasJoined] = [proxyOf(ballot.sequence), this.members.has(pseudonym)];
    const isEntitled = proxy === 0 ? hasJoined || this.attendees.has(pseudonym) : this.attendees.get(pseudonym)?.proxy === proxy;
    require(!this.call || isEntitled, 'ballots', 'not_present', about);
    const member = this.join(pseudonym, entitlement);
    requireReplaces(ballot, member, this.defined, about);
    if (!hasJoined && !this.call) this.takeRoll(this.wholeRoll());
    return member;
  }

  /** A vote has no keys of its own, so it lists its voters under their pseudonyms. */
  private join(pseudonym: string, inMeeting: Entitlement): Voter {
    const entitlement = this.terms.audiences.length > 0 ? inMeeting : weightOf(inMeeting);
    return this.members.get(pseudonym) ?? this.enrol(pseudonym, { pseudonym, entitlement, replaceable: 0, counted: null });
  }
}

/** Decoded values have their fields in one order. */
const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

const wordingOf = ({ definition: { title, contests }, terms }: Charter): string =>
  JSON.stringify([title, contests, terms.questions, terms.languages, terms.bylaws]);
