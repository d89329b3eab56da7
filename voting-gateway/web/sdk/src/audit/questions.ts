/** Checks the term for questions (docs/SPEC.md, 22.1), except for the limits on texts and files, which do not affect the count. */
import type { DefinedContest } from '../ballot/definition.js';
import { hasThresholds, isPartyList, usesScores } from '../ballot/form.js';
import { groupsOf, isPlain, type Question, type Quorum, type RequiredMajority, type Statutes } from '../ballot/statutes.js';

const MAX_AUDIENCES = 32;
const MAX_DENOMINATOR = 10_000;
/** A contest's thresholds can express these, and no rule has two encodings. */
const IN_THRESHOLDS = ['more-than 1/2 cast', 'at-least 2/3 cast', 'more-than 1/2 entitled'];

export function areAcceptable(
  { audiences, questions, quorum, vote, bylaws = [] }: Statutes,
  contests: readonly DefinedContest[],
): boolean {
  if (audiences.length + questions.length === 0) return true;
  const named = new Set(questions.flatMap(({ audience }) => audience ?? []));
  const groups = bylaws.flatMap((rules) => groupsOf(rules));
  // A meeting counts its audiences for votes to come, and each vote has them all.
  const mayBeUnnamed = quorum !== undefined || vote !== undefined;
  return (
    questions.length === contests.length &&
    (audiences.length > 0 || !questions.every(isPlain)) &&
    audiences.length <= MAX_AUDIENCES &&
    [...named].every((audience) => audience < audiences.length) &&
    (mayBeUnnamed || audiences.every((name, audience) => named.has(audience) || groups.includes(name))) &&
    contests.every((contest, at) => fits(questions[at] as Question, contest))
  );
}

function fits({ motion, reopen, required_majority: majority, presentations }: Question, contest: DefinedContest): boolean {
  const { method, options, seats, max, allow_blank: allowsBlank, thresholds } = contest;
  const isMotion = method === 'plurality' && options.length === 2 && seats === 1 && max === 1 && allowsBlank;
  return (
    (!motion || (isMotion && thresholds.ties === 'fail' && reopen === null)) &&
    (majority === null || (isCanonical(majority) && canBeWon(majority, contest))) &&
    (reopen === null || (reopen < options.length && !isPartyList(method))) &&
    presentations.every(
      ({ option, photo, statement }, at) =>
        option > (presentations[at - 1]?.option ?? -1) && option < options.length && (photo ?? statement) !== null,
    )
  );
}

const gcd = (one: number, other: number): number => (other === 0 ? one : gcd(other, one % other));

export const isFraction = ({ numerator: p, denominator: q, comparison }: RequiredMajority): boolean =>
  p >= 1 && (comparison === 'at-least' ? p <= q : p < q) && q <= MAX_DENOMINATOR && gcd(p, q) === 1;

export const isQuorum = (quorum: Quorum): boolean =>
  [quorum.of_members, quorum.of_weight].every((share) => !share || (isFraction(share) && share.base === 'entitled'));

const isCanonical = (majority: RequiredMajority): boolean =>
  isFraction(majority) &&
  !IN_THRESHOLDS.includes(`${majority.comparison} ${majority.numerator}/${majority.denominator} ${majority.base}`);

const canBeWon = (
  { numerator: p, denominator: q, comparison, base }: RequiredMajority,
  { method, thresholds, seats, max }: DefinedContest,
): boolean =>
  hasThresholds(method) &&
  thresholds.majority === 'most-votes' &&
  (comparison === 'at-least' ? seats * p <= max * q : seats * p < max * q) &&
  !(usesScores(method) && (base === 'entitled' || base === 'present'));
