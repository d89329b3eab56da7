/** What stands on a question after all its rounds. The gateway works it out and words it, and pages only show it. */
import type { Election, Schemas } from 'voting-sdk/api/types';
import type { Account, OptionAccount } from './account';

export type QuestionOutcome = Schemas['QuestionOutcome'];
type Round = Schemas['OutcomeRound'];

/** One vote's part in an outcome. */
export interface Part {
  outcome: QuestionOutcome;
  round: Round;
}

const BALLOTS: Round['kind'][] = ['ballot', 'repeat', 'run-off'];

/** Returns the part that one question of a vote has in an outcome, unless its count is all that there is to say. */
export function partOf(
  outcomes: readonly QuestionOutcome[] | undefined,
  vote: string | undefined,
  contest: number,
): Part | undefined {
  for (const outcome of outcomes ?? []) {
    const round = outcome.rounds.find((one) => BALLOTS.includes(one.kind) && one.vote === vote && one.contest === contest);
    if (round && outcome.has_history) return { outcome, round };
  }
  return undefined;
}

/** Picks the reader's language from the gateway's sentences, or else English. */
export const inLanguage = (texts: Record<string, string> | undefined, locale: string): string | undefined =>
  texts?.[locale] ?? texts?.[locale.split('-')[0] ?? ''] ?? texts?.en;

/** Returns an account whose marks say whom its vote has elected in the end. It must have the original names, and no translations. */
export function withMarksOf(
  part: Part | undefined,
  account: Account,
  { corrections = [] }: Pick<Election, 'corrections'>,
): Account {
  if (part === undefined) return account;
  // A casting vote belongs to the vote that was tied. A run-off has its own table.
  const winners = part.outcome.winners.filter(({ round }) => part.outcome.rounds[round]?.vote === part.round.vote);
  const marked = (one: OptionAccount): OptionAccount => {
    if (part.round.status === 'superseded') {
      const { mark, seat: _seat, substitute: _substitute, ...figures } = one;
      return { ...figures, seats: 0, ...(mark !== 'won' && mark !== 'vacant' && { mark }) };
    }
    const corrected = corrections
      .filter(({ place, question, option }) => place === 'option' && question === account.contest && option === one.option)
      .at(-1);
    const winner = winners.find(({ name }) => name === (corrected?.corrected ?? one.name));
    return winner && account.kind !== 'lists' ? { ...one, mark: 'won', seats: winner.seats, seat: winner.seat } : one;
  };
  return { ...account, options: account.options.map(marked) };
}
