/** Accounts for tests. */
import type { Account, OptionAccount } from './account';
import type { QuestionOutcome } from './outcome';

/** An election for one seat, unless `fields` say otherwise. */
export const accountOf = (options: Partial<OptionAccount>[], fields: Partial<Account> = {}): Account => ({
  contest: 0,
  title: 'Chair',
  kind: 'candidates',
  verdict: 'elected',
  method: 'plurality',
  seats: 1,
  vacant_seats: 0,
  unfilled_seats: 0,
  decimals: 0,
  figure: 'votes',
  options: options.map((given, option) => ({ option, name: '', votes: 0, deciding: String(given.votes ?? 0), seats: 0, ...given })),
  ballots: 0,
  weight: 0,
  blank: 0,
  invalid: 0,
  entitled: { voters: 0 },
  roll: { voters: 0 },
  by_head: false,
  ties: [],
  withdrawals: [],
  restores: [],
  ...fields,
});

/** The outcome of the vote `e`, whose tie the chair has decided for its second option. */
export const castFor = (name: string): QuestionOutcome => ({
  contest: 0,
  title: 'Chair',
  kind: 'candidates',
  verdict: 'elected',
  seats: 1,
  open_seats: 0,
  winners: [{ name, option: 1, seats: 1, round: 1 }],
  rounds: [
    { kind: 'ballot', status: 'stands', vote: 'e', contest: 0, summary: { en: 'The ballot was tied.' } },
    { kind: 'casting-vote', status: 'stands', vote: 'e', contest: 0, decision: 3 },
  ],
  summary: { en: `Elected on the chair’s casting vote: ${name}.` },
  has_history: true,
});
