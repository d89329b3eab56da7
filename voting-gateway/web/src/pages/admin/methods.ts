/** The rules and limits that each count method supports. */
import { MAX_OPTIONS, MAX_RANKED_OPTIONS } from 'voting-sdk/api/limits';
import type { Method } from 'voting-sdk/api/types';
import { factsOf, formOf, hasThresholds, isPartyList, usesScores } from 'voting-sdk/ballot/form';
import { isForPeopleOnLists } from 'voting-sdk/bylaws/cells';
import type { Bylaws } from 'voting-sdk/bylaws/types';

interface SupportedRules {
  seats: boolean;
  /** Fewest and most options that a ballot names. */
  limits: boolean;
  maxScore: boolean;
  /** A majority. Every method takes a quorum. */
  thresholds: boolean;
  /** Whether a tie may fail. Party-list methods always fill every seat. */
  ties: boolean;
  /** Whether an option may mean "re-open nominations". */
  reopen: boolean;
}

export const supportedRules = (method: Method, rules: Bylaws = {}): SupportedRules => ({
  seats: !factsOf(method).oneSeat,
  limits: !isPartyList(method),
  maxScore: usesScores(method),
  thresholds: hasThresholds(method) && !isForPeopleOnLists(rules),
  ties: !isPartyList(method) && !isForPeopleOnLists(rules),
  reopen: !isPartyList(method) && !isForPeopleOnLists(rules),
});

/** Returns the default maximum of options per ballot. */
export const defaultMax = (method: Method, options: number): number =>
  factsOf(method).singleChoice ? 1 : Math.max(1, options);

/** Returns the maximum number of options in a contest. */
export const maxOptions = (method: Method): number => (formOf(method) === 'ranking' ? MAX_RANKED_OPTIONS : MAX_OPTIONS);

/** The ledger's limit. Seats for which there are no candidates stay vacant. */
export const MAX_SEATS = MAX_OPTIONS;

/** Returns the most seats that can all be filled. A party list can win several. */
export const maxSeats = (method: Method, options: number): number => (isPartyList(method) ? MAX_SEATS : options);
