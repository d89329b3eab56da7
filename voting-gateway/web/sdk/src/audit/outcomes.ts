/** What a verification says about the contests that have rules of their own (docs/SPEC.md, section 30). */
import type { Method } from '../api/types.js';
import { type AskedContest, asked, hasRules } from '../bylaws/asked.js';
import { isForPeopleOnLists } from '../bylaws/cells.js';
import type { Findings, FurtherMethod, Seated } from '../bylaws/types.js';
import type { Decision } from './decide.js';
import type { ElectionReplay } from './election.js';

export interface RuleOutcome {
  contest: number;
  title: string;
  /** The method that really counts, or the kind of ballot if it has yes and no. */
  method: Method | FurtherMethod | 'yes-no' | 'yes-no-by-share';
  /** Whether nothing was decrypted, or the sealed ballots could have changed what the paper decides. */
  isWithheld: boolean;
  /** Null unless the certified count was repeated here. */
  recount: Recount | null;
}

export interface Recount {
  missesQuorum: boolean;
  /** Null for a motion, and for lists without people. */
  elected: Seated[] | null;
  /** The lists that have won seats. */
  lists: { name: string; seats: number }[];
  /** The lists between which a lot decided, if the report cannot name them because they are no options. */
  drawn: string[];
}

/** `counted` is null unless the count is certified. */
export function ruleOutcomes(
  replay: ElectionReplay,
  counted: { tally: readonly { isWithheld?: boolean }[]; decisions: readonly (Decision | null)[] } | null,
): RuleOutcome[] {
  return replay.defined.contests.flatMap((defined, at) => {
    const [contest, findings] = [asked(defined, replay.terms, at), counted?.decisions[at]?.findings];
    const { title, method, rules } = contest;
    if (!hasRules(contest)) return [];
    return {
      contest: at,
      title,
      method: rules.ballot === 'yes-no' || rules.ballot === 'yes-no-by-share' ? rules.ballot : (rules.method ?? method),
      isWithheld: counted?.tally[at]?.isWithheld ?? replay.isWithheld(at),
      recount: findings ? recountOf(contest, findings) : null,
    };
  });
}

function recountOf({ motion, rules }: AskedContest, { conditions, seated, lists, ties }: Findings): Recount {
  const wasDrawn = (list: number): boolean => ties.some((tie) => tie.ended_by === 'lot' && tie.narrowed_to.includes(list));
  return {
    missesQuorum: conditions.some(({ checks }) => checks.some(({ who, holds }) => !who && !holds)),
    elected: motion || (lists.length > 0 && !rules.lists) ? null : seated,
    lists: lists.flatMap(({ who: { name }, seats }) => (seats > 0 ? { name, seats } : [])),
    drawn: lists.flatMap(({ who }, list) => (isForPeopleOnLists(rules) && wasDrawn(list) ? who.name : [])),
  };
}
