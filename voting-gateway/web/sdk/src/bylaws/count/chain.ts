/** Takes a tie for a seat through the steps of a chain, and keeps the record of it. Sums have no stages, and no exclusions. */
import { hex } from '../../ballot/codec.js';
import { apportions, labelOf } from '../cells.js';
import type { BrokenTie, Labelled, OpenTie, TieDecision, TieStep } from '../types.js';
import { type CountInput, sortedBy } from './input.js';

/** What the steps compare, by the index of an option or a list. */
export interface Contenders {
  votes: readonly bigint[];
  labels: readonly (Labelled | undefined)[];
}

/** A tie as the steps narrow it down. */
interface Narrowing {
  picked: number[];
  left: number[];
  places: number;
}

/** Whether a decision is about this tie, and picks as many different ones of the tied as it must. */
export function isDecidedBy({ purpose, among, places }: OpenTie, decision: TieDecision): boolean {
  const found = among.filter((tied) => decision.picked.includes(tied)).length;
  return (
    decision.purpose === purpose && decision.among.join() === among.join() && found === decision.picked.length && found === places
  );
}

export class Chain {
  readonly ties: BrokenTie[] = [];
  open: OpenTie | null = null;
  /** Whether a tie has failed, or waits for a person. The count ends there. */
  hasStopped = false;
  private readonly steps: readonly TieStep[];

  constructor(private readonly input: CountInput) {
    const { contest } = input;
    this.steps = contest.rules.ties ?? [
      ...(apportions(contest) ? ['more-votes' as const] : []),
      ...(contest.tie_order ? ['drawn-order' as const] : []),
      contest.thresholds.ties === 'fail' ? 'fail' : 'lot',
    ];
  }

  /** Picks `places` of the `tied`, who ascend and must be more. If nothing breaks the tie, it returns those whom earlier steps picked. */
  pick(tied: readonly number[], places: number, round: number, contenders: Contenders): number[] {
    const tie: Narrowing = { picked: [], left: [...tied], places };
    let last: Pick<BrokenTie, 'narrowed_to' | 'ended_by' | 'decided_by'> = { narrowed_to: [], ended_by: 'fail', decided_by: null };
    for (const step of this.steps) {
      if (tie.left.length === 0) break;
      last = { narrowed_to: tie.left, ended_by: step, decided_by: null };
      if (step === 'person') last.decided_by = this.askPerson(tie);
      else if (step !== 'fail') narrow(tie, (contender) => this.keyOf(step, contender, contenders));
    }
    this.hasStopped = tie.left.length > 0;
    if (this.hasStopped && last.ended_by === 'person') this.open = openTie(tie);
    else this.ties.push({ round, purpose: 'election', between: [...tied], picked: tie.picked, decided_in: null, ...last });
    return tie.picked;
  }

  /** The lowest key is the best. */
  private keyOf(step: TieStep, contender: number, { votes, labels }: Contenders): bigint | number | string {
    if (step === 'more-votes') return -(votes[contender] ?? 0n);
    if (step === 'lot') return this.input.lot(contender);
    // A contest's order for ties is the order of its options.
    if (typeof step === 'string') return contender;
    const value = labelOf(labels[contender], step.lowest);
    if (value === undefined) return 'none';
    // Shorter values come first, and then bytes decide. Every digit comes before "none".
    const bytes = hex(new TextEncoder().encode(value));
    return String(bytes.length).padStart(6, '0') + bytes;
  }

  private askPerson(tie: Narrowing): string | null {
    const decision = this.input.decisions.find((one) => isDecidedBy(openTie(tie), one));
    if (!decision) return null;
    [tie.picked, tie.left] = [[...tie.picked, ...decision.picked], []];
    return decision.by;
  }
}

const openTie = ({ picked, left, places }: Narrowing): OpenTie => ({
  purpose: 'election',
  among: left,
  places: places - picked.length,
});

/** Picks those whose keys are clearly among the lowest, and keeps those at the dividing line. */
function narrow(tie: Narrowing, key: (contender: number) => bigint | number | string): void {
  const keyed = sortedBy(
    tie.left.map((contender) => ({ contender, key: key(contender) })),
    (one) => one.key,
  );
  const line = keyed[tie.places - tie.picked.length]?.key;
  if (line === undefined) return;
  tie.picked.push(...keyed.flatMap((one) => (one.key < line ? one.contender : [])));
  tie.left = tie.picked.length === tie.places ? [] : keyed.flatMap((one) => (one.key === line ? one.contender : []));
}
