/**
 * Gives seats to lists, and through them to people. Each seat goes to the list with the highest *claim*. Under highest averages, that
 * is its votes divided by a growing divisor. Under largest remainders, it is its votes less a quota for each seat that it has.
 */
import { isPartyList } from '../../ballot/form.js';
import type { AskedContest } from '../asked.js';
import { labelOf, labelsOf } from '../cells.js';
import type { Findings, Limit, Seated } from '../types.js';
import type { Chain } from './chain.js';
import { byVotes, type CountInput, compare, type Seating, sortedBy } from './input.js';
import { besideHeld } from './room.js';
import { type Person, type Slate, slatesOf, total } from './slates.js';

type Fraction = [bigint, bigint];

/** Returns the position of the person who would get a list's next seat, or −1 if it cannot take one. */
type NextOn = (slate: Slate) => number;

export function apportion(input: CountInput, chain: Chain, findings: Findings, isQuorate: boolean): Seating {
  const { contest } = input;
  const { lists, limits: [limit] = [] } = contest.rules;
  const allocation = new Allocation(contest, slatesOf(input, findings, isQuorate), chain);
  allocation.fill(({ waiting }) => (lists && lists.if_exhausted !== 'vacant' && waiting.length === 0 ? -1 : 0));
  if (limit && allocation.seats.length > 0 && !chain.hasStopped) allocation.meetMinimum(limit, findings);
  allocation.writeUp(findings);

  // Lists come by seats and then by votes. People come in the order in which they won, and then by votes.
  if (isPartyList(contest.method)) {
    const seats = findings.lists.map((list) => list.seats);
    return { seats, order: sortedBy(byVotes(input), (list) => -(seats[list] ?? 0)) };
  }
  const winners = findings.seated.flatMap(({ who }) => who.option ?? []);
  return {
    seats: contest.options.map((_, option) => Number(winners.includes(option))),
    order: [...new Set([...winners, ...byVotes(input)])],
  };
}

function quotaOf({ seats: count, rules }: AskedContest, slates: readonly Slate[]): Fraction | null {
  if (rules.method !== 'largest-remainder') return null;
  const [votes, seats] = [total(slates.filter(({ competes }) => competes)), BigInt(count)];
  if (rules.quota === 'droop') return [votes / (seats + 1n) + 1n, 1n];
  return rules.quota === 'hagenbach-bischoff' ? [(2n * votes + seats + 1n) / (2n * (seats + 1n)) || 1n, 1n] : [votes, seats];
}

/** Divides to two decimals, or to none if the quotient is whole. */
const cutOff = ([above, below]: Fraction): string =>
  `${above / below}${above % below === 0n ? '' : `.${String(((100n * above) / below) % 100n).padStart(2, '0')}`}`;

class Allocation {
  /** Each seat in the order in which it was won. */
  readonly seats: { slate: Slate; holder: Person | undefined }[] = [];
  private readonly quota: Fraction | null;

  constructor(
    private readonly contest: AskedContest,
    private readonly slates: readonly Slate[],
    private readonly chain: Chain,
  ) {
    this.quota = quotaOf(contest, slates);
  }

  fill(next: NextOn): void {
    const { seats, contest } = this;
    while (seats.length < contest.seats && !this.chain.hasStopped) {
      const winners = this.nextLists(contest.seats - seats.length, seats.length, next);
      if (winners.length === 0) return;
      for (const slate of winners) {
        slate.won += 1n;
        seats.push({ slate, holder: slate.waiting.shift() });
      }
    }
  }

  /** Replaces the holders of the weakest seats: from their own list, or else from that with the highest unused claim that has somebody suitable. */
  meetMinimum(limit: Limit, findings: Findings): void {
    const { label, value = '' } = limit;
    const counts = (person: Person | undefined): boolean => labelOf(person?.labels, label) === value;
    const first: NextOn = ({ waiting }) => waiting.findIndex(counts);
    let missing = Math.max(besideHeld(limit, value, limit.at_least) - this.seats.filter(({ holder }) => counts(holder)).length, 0);
    const keepsSeats = limit.if_too_few === 'vacant';
    let vacant = this.contest.seats - this.seats.filter(({ holder }) => holder).length;
    for (const [at, seat] of [...this.seats.entries()].reverse()) {
      const { slate: own, holder } = seat;
      if (!holder || missing === 0 || counts(holder)) continue;
      const slate = first(own) >= 0 ? own : this.nextLists(1, at, first)[0];
      if (this.chain.hasStopped) {
        seat.holder = undefined;
        return;
      }
      if (slate) {
        if (slate !== own) slate.won += 1n;
        [seat.slate, seat.holder] = [slate, slate.waiting.splice(first(slate), 1)[0]];
        missing -= 1;
      } else if (keepsSeats && vacant < missing) [seat.holder, vacant] = [undefined, vacant + 1];
      else break;
      findings.passed_over.push({ who: holder.who, reason: { kind: 'minimum', limit: 0, value }, caused_recount: false });
      own.waiting.unshift(holder);
    }
    if (missing > 0) findings.shortfalls.push({ limit: 0, value, missing, leaves_vacant: keepsSeats && vacant > 0 });
  }

  writeUp(findings: Findings): void {
    const { lists, substitutes } = this.contest.rules;
    const line = (slate: Slate, { who }: Person): Seated => ({ who, seat: null, list: slate.who.name });
    findings.quota = this.quota && this.seats.length > 0 ? cutOff(this.quota) : null;
    findings.seated = this.seats.flatMap(({ slate, holder }) => (holder ? line(slate, holder) : []));
    for (const slate of this.slates) {
      const seats = this.seats.filter((seat) => seat.slate === slate).length;
      findings.lists.push({
        who: slate.who,
        votes: Number(slate.votes),
        average: lists?.average ? cutOff(slate.strength) : null,
        seats,
      });
      if (seats > 0)
        findings.substitutes.push(...slate.waiting.slice(0, substitutes || undefined).map((person) => line(slate, person)));
    }
  }

  private claim({ strength: [votes, people], won }: Slate): Fraction {
    if (this.quota) return [votes * this.quota[1] - won * this.quota[0], 1n];
    const step = (this.contest.rules.method ?? this.contest.method) === 'sainte-lague' ? 2n : 1n;
    return [votes, people * (step * won + 1n)];
  }

  /** Returns the lists with the highest claim, or as many of them as there are `places`. */
  private nextLists(places: number, round: number, next: NextOn): Slate[] {
    const { slates } = this;
    const rank = (one: Slate, other: Slate): number => {
      const [[a, b], [c, d]] = [this.claim(one), this.claim(other)];
      return compare(a * d, c * b);
    };
    const able = slates.filter((slate) => slate.competes && next(slate) >= 0);
    if (able.length === 0) return [];
    const best = able.reduce((one, other) => (rank(other, one) > 0 ? other : one));
    const tied = able.filter((slate) => rank(slate, best) === 0);
    if (tied.length <= places) return sortedBy(tied, ({ votes }) => -votes);
    // A list has the labels of its next person, or its own if it has no people.
    const { rules } = this.contest;
    const labels = slates.map((slate) => (rules.lists ? slate.waiting[next(slate)]?.labels : labelsOf(rules, slate.who.name)));
    const contenders = { votes: slates.map(({ votes }) => votes), labels };
    const indexes = tied.map((slate) => slates.indexOf(slate));
    return this.chain.pick(indexes, places, round, contenders).flatMap((list) => slates[list] ?? []);
  }
}
