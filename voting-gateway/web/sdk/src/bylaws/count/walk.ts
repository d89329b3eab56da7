/** Walks down the order of the sums, and gives each seat to the next whom the limits allow. */
import { majorityOf } from '../asked.js';
import { labelsOf } from '../cells.js';
import type { Findings, Seated } from '../types.js';
import type { Chain, Contenders } from './chain.js';
import { byVotes, type CountInput, compare, otherOffice, type Seating, sortedBy, standingIn, sumOf, whoIs } from './input.js';
import { Room } from './room.js';

/** Options that the sums do not tell apart, ascending. */
type Level = number[];

export function elect(input: CountInput, chain: Chain, findings: Findings): Seating {
  const { contest } = input;
  const out = findings.passed_over.flatMap(({ who }) => who.option ?? []);
  for (const option of standingIn(contest)) {
    const barred = !out.includes(option) && otherOffice(input, whoIs(contest, option));
    if (!barred) continue;
    findings.passed_over.push(barred);
    out.push(option);
  }
  const levels = levelsOf(input);
  const eligible = narrowed(levels, out, input);
  const walk = new Walk(input, chain, findings, eligible.flat());
  for (const level of eligible) walk.visit(level);

  const { seated, substitutes } = walk;
  const names = (contest.rules.named_seats ?? []).flatMap(({ name, seats }) => Array.from({ length: seats }, () => name));
  const line = (option: number, seat: string | null = null): Seated => ({ who: whoIs(contest, option), seat, list: null });
  findings.seated = seated.map((option, at) => line(option, names[at]));
  findings.substitutes = substitutes.map((option) => line(option));

  const levelOf = (option: number): number => (levels.findIndex((level) => level.includes(option)) + 1 || Infinity) - 1;
  // Re-opening nominations wins only if it would without limits, and with everybody in the count.
  const reopened = levels.slice(0, levelOf(contest.reopen ?? -1)).flat().length < contest.seats ? walk.reopened : 0;
  const reopen = contest.reopen !== null && reopened > 0 ? [contest.reopen] : [];
  return {
    seats: contest.options.map((_, option) => (option === contest.reopen ? reopened : Number(seated.includes(option)))),
    order: [...new Set([...seated, ...reopen, ...substitutes, ...sortedBy(byVotes(input), levelOf)])],
  };
}

/** Returns those who have votes, best first. */
function levelsOf({ contest, figures }: CountInput): Level[] {
  const yes = (option: number): bigint => sumOf(figures, option);
  const no = (option: number): bigint => sumOf(figures, contest.options.length + option);
  // y/(y + n) > y'/(y' + n') exactly if y·n' > y'·n.
  const rank = (one: number, other: number): number =>
    contest.rules.ballot === 'yes-no-by-share'
      ? compare(yes(other) * no(one), yes(one) * no(other))
      : compare(yes(other), yes(one));
  const levels: Level[] = [];
  const supported = standingIn(contest).filter((option) => yes(option) > 0n);
  for (const option of supported.sort(rank)) {
    const last = levels.at(-1);
    if (last && rank(last[0] ?? 0, option) === 0) last.push(option);
    else levels.push([option]);
  }
  return levels;
}

/** Keeps only those who can have a seat. */
function narrowed(levels: readonly Level[], out: readonly number[], { contest }: CountInput): Level[] {
  if (contest.motion && out.includes(0)) return [];
  if (contest.motion && majorityOf(contest) && !contest.withdrawn.includes(0)) return [[0]];
  const left = levels.map((level) => level.filter((option) => !out.includes(option)));
  return left.slice(0, left.findIndex((level) => level.includes(contest.reopen ?? -1)) + 1 || left.length);
}

class Walk {
  readonly seated: number[] = [];
  readonly substitutes: number[] = [];
  /** The seats that were left when the walk came to re-opening nominations. */
  reopened = 0;
  private isOver = false;
  private readonly contenders: Contenders;
  private readonly room: Room;

  constructor(
    private readonly input: CountInput,
    private readonly chain: Chain,
    private readonly findings: Findings,
    /** Those who may still get a seat. */
    private pool: number[],
  ) {
    const { options, rules, seats } = input.contest;
    this.contenders = { votes: input.figures.sums, labels: options.map(({ name }) => labelsOf(rules, name)) };
    this.room = new Room(seats, this.contenders.labels);
    findings.shortfalls = this.room.limit(rules, pool);
  }

  visit(level: Level): void {
    const { room, chain } = this;
    const { rules, reopen } = this.input.contest;
    let left = level;
    while (!this.isOver && !chain.hasStopped && (room.seats > 0 || this.substitutes.length < (rules.substitutes ?? 0))) {
      if (room.seats > 0) left = left.filter((option) => option === reopen || !this.passesOver(option));
      if (left.length === 0) return;
      // Substitutes have an order, and so do seats while a limit or re-opening nominations may end the level early.
      const places = room.seats === 0 || left.includes(reopen ?? -1) ? 1 : this.places();
      const allFit = left.length <= places && (left.length === 1 || !room.obstacle(left, this.pool));
      const next = allFit ? left : chain.pick(left, rules.limits ? 1 : places, 0, this.contenders);
      left = left.filter((option) => !next.includes(option));
      for (const option of next) this.take(option);
    }
  }

  private passesOver(option: number): boolean {
    const reason = this.room.obstacle([option], this.pool);
    if (!reason) return false;
    this.pool = this.pool.filter((other) => other !== option);
    this.findings.passed_over.push({ who: whoIs(this.input.contest, option), reason, caused_recount: false });
    return true;
  }

  /** Returns how many seats with the name of the next one are left. */
  private places(): number {
    let left = -this.seated.length;
    for (const { seats } of this.input.contest.rules.named_seats ?? []) {
      left += seats;
      if (left > 0) return Math.min(left, this.room.seats);
    }
    return this.room.seats;
  }

  private take(option: number): void {
    this.pool = this.pool.filter((other) => other !== option);
    if (option === this.input.contest.reopen) [this.reopened, this.isOver] = [this.room.seats, true];
    else if (this.room.seats > 0) {
      this.room.seat(option);
      this.seated.push(option);
    } else this.substitutes.push(option);
  }
}
