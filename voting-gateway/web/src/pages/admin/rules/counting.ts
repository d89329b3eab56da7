/** The count methods that only the rules document can choose. Each borrows the ballot of a usual method. */
import { CARRIERS } from 'voting-sdk/api/counting';
import type { Method } from 'voting-sdk/api/types';
import { isPartyList } from 'voting-sdk/ballot/form';
import { isForPeopleOnLists } from 'voting-sdk/bylaws/cells';
import type { FurtherMethod } from 'voting-sdk/bylaws/types';
import type { QuestionDraft } from '../model';

/** A method that is its own carrier is offered as the usual one. */
export type Further = Exclude<FurtherMethod, Method>;
export const FURTHER_METHODS = (Object.keys(CARRIERS) as FurtherMethod[]).filter((name) => CARRIERS[name] !== name) as Further[];

export const isFurther = (name: string): name is Further => FURTHER_METHODS.includes(name as Further);

type Counted = Pick<QuestionDraft, 'method' | 'rules'>;

/** Returns the method that really counts a question. */
export const countedBy = ({ method, rules }: Counted): Method | FurtherMethod => rules.method ?? method;

/** Chooses a method, and drops the rules that belong to another one or to its ballot. */
export function countBy(question: Counted, chosen: Method | Further): Counted {
  const carrier = isFurther(chosen) ? CARRIERS[chosen] : chosen;
  const { method: _, quota, ballot, lists, ...others } = question.rules;
  const rules = { ...others, ...(chosen === 'largest-remainder' && { quota }), ...(isPartyList(carrier) && { lists }) };
  // Voters go on marking people, and only the sharing of seats changes.
  if (isForPeopleOnLists({ ballot }) && isPartyList(carrier)) {
    return { method: question.method, rules: { ...rules, ballot, method: chosen as FurtherMethod } };
  }
  return { method: carrier, rules: isFurther(chosen) ? { ...rules, method: chosen } : rules };
}
