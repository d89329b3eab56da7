/** Derives explanations from a contest's result: ties, skipped pairs and the base of shares. */
import { SETTINGS } from 'voting-sdk/api/counting';
import type { Scale } from 'voting-sdk/api/scale';
import type { CandidateResult, Contest, ContestResult, Pairs, Tie } from 'voting-sdk/api/types';
import { formOf, isPartyList, mayShareRanks } from 'voting-sdk/ballot/form';
import { majorityOf } from '../elections/majority';

/** Returns an option's index on the ballot. */
export const placeOf = ({ id }: Pick<CandidateResult, 'id'>): number => Number(id.split('-')[1]);

export const votesOf = ({ options }: ContestResult, place: number): number => options.find((option) => placeOf(option) === place)?.votes ?? 0;

/** Writes the figure that decides a contest. Where pairs are compared, it is a number of victories and not of votes. */
export const totalOf = ({ pairs }: ContestResult, total: string, scale: Scale): string => (pairs ? total : scale.text(total));

/** A motion is carried if its first option has the seat. That *against* has it, or nobody, makes no difference. */
export const isCarried = ({ options }: ContestResult): boolean => options.some((option) => option.elected && placeOf(option) === 0);

/** Returns the weight that is neither blank nor for an option, or undefined if the figures do not show it. */
export function invalidIn({ weight, blank, options, share_of: base }: ContestResult, rules: Contest): number | undefined {
  // Ballots for withdrawn options would be mistaken for invalid ones.
  if (rules.withdrawn.length > 0) return undefined;
  const form = formOf(rules.method);
  const isOneEach = form === 'ranking' ? !mayShareRanks(rules.method) : form === 'marks' && rules.max === 1;
  if (isOneEach) return options.reduce((rest, { votes }) => rest - votes, weight - blank);
  const isOfValid = base !== undefined && (majorityOf(rules)?.base ?? 'cast') === 'cast';
  return isOfValid ? weight - blank - base / Math.max(1, rules.max_score) : undefined;
}

/** The outcome of a pairwise comparison. */
export type Pair = readonly [winner: number, loser: number];

const wins = (pairs: Pairs, a: number, b: number): boolean => (pairs.preferences[a]?.[b] ?? 0) > (pairs.preferences[b]?.[a] ?? 0);

/** Ranked pairs: returns the locked pairs, in order. */
export const lockedPairs = (pairs: Pairs): Pair[] => pairs.locked.flatMap(([winner, loser]) => (winner === undefined || loser === undefined ? [] : [[winner, loser] as const]));

/** Ranked pairs: returns the wins that were skipped because they would form a cycle. */
export function skippedPairs(pairs: Pairs): Pair[] {
  const places = pairs.preferences.map((_, place) => place);
  const isLocked = (a: number, b: number): boolean => pairs.locked.some(([winner, loser]) => winner === a && loser === b);
  return places.flatMap((a) => places.filter((b) => wins(pairs, a, b) && !isLocked(a, b)).map((b): Pair => [a, b]));
}

/** `pair`: which of equally strong pairs comes first. `seat`: which list gets the next seat. */
type TieKind = 'election' | 'exclusion' | 'surplus' | 'order' | 'pair' | 'seat';

/** Classifies a tie. */
export function kindOf(contest: ContestResult, tie: Tie): TieKind {
  const { pairs } = contest;
  switch (tie.purpose) {
    case 'exclusion':
    case 'surplus':
    case 'order':
      return tie.purpose;
    default:
      if (isPartyList(contest.method)) return 'seat';
      // In a tie for a seat, no option beats another.
      return pairs && pairs.locked.length > 0 && tie.options.some((a) => tie.options.some((b) => wins(pairs, a, b))) ? 'pair' : 'election';
  }
}

/** Returns the options that a tie-break picked. In a tie for election, only the elected ones. */
export function pickedIn(contest: ContestResult, tie: Tie): number[] {
  if (kindOf(contest, tie) !== 'election') return tie.picked;
  const elected = tie.picked.filter((place) => contest.options.some((option) => option.elected && placeOf(option) === place));
  return elected.length > 0 ? elected : tie.picked;
}

/** Whether a count compares earlier steps before it draws lots (voting-core/count/src/ties.rs). */
function looksBack({ method, earlier_stages: rule, tie_order: order }: Contest): boolean {
  if (!('earlier-stages' in (SETTINGS[method] ?? {}))) return false;
  return rule ? rule === 'decide' : method !== 'instant-runoff' || !order;
}

/** Returns the options that a lot or the order of the list chose between: those that earlier steps left tied. */
export function drawnBetween({ rounds, seats }: ContestResult, rules: Contest | undefined, tie: Tie): number[] {
  // Under STV, the totals of re-open nominations include its copies, so they are not the ones that were compared.
  if (!rules || !looksBack(rules) || (seats > 1 && tie.options.some((place) => place === rules.reopen))) return tie.options;
  return rounds.slice(0, tie.round).reduceRight((left, { votes }) => {
    // All totals of a count have the same number of decimals, and some have too many digits for a `number`.
    const total = (place: number): bigint => BigInt((votes[place] ?? '0').replace('.', ''));
    const beats = (one: number, other: number): boolean => (tie.purpose === 'exclusion' ? total(one) < total(other) : total(one) > total(other));
    return left.filter((place) => !left.some((other) => beats(other, place)));
  }, tie.options);
}

/** Whether the contest was counted and nobody has won it. */
const hasNoWinner = ({ decision }: ContestResult): boolean => decision !== undefined && decision !== 'elected';

/** The options between which a tie failed. */
export function tiedOptions({ options, ties }: ContestResult): CandidateResult[] {
  const tie = ties.find(({ by }) => by === 'fails');
  return options.filter((option) => tie?.options.includes(placeOf(option)));
}

/** Returns the ties that affected the outcome. It omits lots that only ordered the options, if nobody won or ties fail. */
export const relevantTies = (contest: ContestResult, rules: Contest | undefined): Tie[] =>
  contest.ties.filter(({ purpose, by }) => {
    if (rules?.motion) return false;
    if (purpose === 'election' || by === 'fails') return !hasNoWinner(contest);
    return purpose !== 'order' || (!hasNoWinner(contest) && rules?.thresholds.ties !== 'fail');
  });

type ShareBase = 'ballots' | 'points' | 'all' | 'allPoints' | 'roll' | 'rollPoints' | 'present' | 'presentPoints' | 'motion';

/** Returns the base of the shares, and whether it is a weight rather than a number of voters. */
export function baseOf({ weight, ballots, roll }: ContestResult, rules: Contest | undefined): { base: ShareBase; isWeighed: boolean } {
  const base = (rules && majorityOf(rules)?.base) ?? 'cast';
  const isOfRoll = base === 'entitled' || base === 'present';
  const ofVotes = ({ cast: rules?.motion ? 'motion' : 'ballots', 'with-abstentions': 'all', entitled: 'roll', present: 'present' } as const)[base];
  const ofPoints = ({ cast: 'points', 'with-abstentions': 'allPoints', entitled: 'rollPoints', present: 'presentPoints' } as const)[base];
  return {
    base: (rules?.max_score ?? 0) > 0 ? ofPoints : ofVotes,
    isWeighed: isOfRoll ? (roll.weight ?? roll.voters) !== roll.voters : weight !== ballots,
  };
}

/** Returns the round of a tie, from 1, or null if the count has a single round. */
export const roundOf = (contest: ContestResult, tie: Tie): number | null => (contest.rounds.length > 1 ? tie.round + 1 : null);
