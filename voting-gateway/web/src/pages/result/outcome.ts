/** What stands on a question after all its rounds. The gateway works it out and words it, and pages only show it. */
import type { Schemas } from 'voting-sdk/api/types';
import type { Account, OptionAccount } from './account';

export type QuestionOutcome = Schemas['QuestionOutcome'];
type Round = Schemas['OutcomeRound'];

/** One vote's part in an outcome. */
export interface Part {
  outcome: QuestionOutcome;
  round: Round;
}

const BALLOTS: Round['kind'][] = ['ballot', 'repeat', 'run-off'];

export const isBallot = ({ kind }: Round): boolean => BALLOTS.includes(kind);

/** Returns the part that one question of a vote has in an outcome, unless its count is all that there is to say. */
export function partOf(
  outcomes: readonly QuestionOutcome[] | undefined,
  vote: string | undefined,
  contest: number,
): Part | undefined {
  for (const outcome of outcomes ?? []) {
    const round = outcome.rounds.find((one) => isBallot(one) && one.vote === vote && one.contest === contest);
    if (round && outcome.has_history) return { outcome, round };
  }
  return undefined;
}

/** Whether a round's verdict is the whole outcome: nothing came after it, and no other round has elected anybody. */
function isWholeOutcome({ outcome, round }: Part): boolean {
  if (round.status !== 'stands' || round.summary !== undefined || outcome.awaits !== undefined) return false;
  const at = outcome.rounds.indexOf(round);
  const isLast = outcome.rounds.slice(at + 1).every(({ status }) => status === 'cancelled');
  return isLast && outcome.winners.every((winner) => winner.round === at);
}

/** Whether the outcome takes more than this round's count. */
export const isPartial = (part: Part | undefined): boolean => part !== undefined && !isWholeOutcome(part);

/** Returns the votes before and after a round, passing over cancelled ones. */
export function neighboursOf({ outcome, round }: Part): { previous?: Round; next?: Round } {
  const ballots = outcome.rounds.filter((one) => one === round || (isBallot(one) && one.status !== 'cancelled'));
  const at = ballots.indexOf(round);
  return { previous: ballots[at - 1], next: ballots[at + 1] };
}

/** Returns an account whose marks say whom its vote has elected in the end. */
export function withMarksOf(part: Part | undefined, account: Account): Account {
  if (part === undefined) return account;
  if (part.round.status === 'superseded') return withoutWinners(account);
  if (account.kind === 'lists') return account;
  // A casting vote belongs to the vote that was tied. A run-off has its own table.
  const winners = part.outcome.winners.filter(({ round }) => part.outcome.rounds[round]?.vote === part.round.vote);
  const marked = (one: OptionAccount): OptionAccount => {
    const winner = winners.find(({ option }) => option === one.option);
    return winner ? { ...one, mark: 'won', seats: winner.seats, seat: winner.seat } : one;
  };
  return { ...account, options: account.options.map(marked) };
}

/** Returns an account's figures without saying who has won. */
export const withoutWinners = (account: Account): Account => ({ ...account, options: account.options.map(withoutSeats) });

function withoutSeats(option: OptionAccount): OptionAccount {
  const hadSeats = option.mark === 'won' || option.mark === 'vacant';
  return { ...option, mark: hadSeats ? undefined : option.mark, seats: 0, seat: undefined, substitute: undefined };
}
