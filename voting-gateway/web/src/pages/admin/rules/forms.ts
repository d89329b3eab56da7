/**
 * A quorum and the rule for ties can be stored as a plain setting or in the rules document. The organiser sees one of each. The
 * plain setting is used if it says the same, because released partners can read it.
 */

import { transfersVotes } from 'voting-sdk/ballot/form';
import type { Condition, Measure, TieStep } from 'voting-sdk/bylaws/types';
import { optionsOf, tiesOf } from '../draft';
import { supportedRules } from '../methods';
import type { QuestionDraft } from '../model';
import { settingsOf } from '../settings';
import { type Comparison, readBar } from './bars';
import {
  barOf,
  firstSteps,
  isQuorum,
  isThreshold,
  LAST_STEPS,
  type LastStep,
  partsOf,
  withCondition,
  withLastStep,
  withQuorumUnits,
} from './controls';
import { documentOf, isMoreYesThanNo } from './document';
import { withoutRules } from './file';

type Changes = Partial<QuestionDraft>;

export interface Quorum {
  comparison: Comparison;
  /** As it was typed. It is empty if there is no quorum. */
  figure: string;
  measure: Measure;
  by: Condition['by'];
}

export function plainQuorumOf({ quorum, quorumOf }: QuestionDraft): Quorum {
  return {
    comparison: 'at least',
    figure: quorum ? `${quorum}%` : '',
    measure: 'turnout',
    // Without a quorum, the base only marks a poll.
    by: quorum && quorumOf === 'weight' ? 'weight' : undefined,
  };
}

/** Returns the quorum of the document, or else the plain one. */
export function quorumIn(question: QuestionDraft): Quorum {
  const condition = question.rules.conditions?.find(isQuorum);
  if (!condition) return plainQuorumOf(question);
  const [comparison, figure] = partsOf(condition.needs);
  return { comparison, figure, measure: condition.measure, by: condition.by };
}

const conditionOf = ({ comparison, figure, measure, by }: Quorum): Condition => ({ measure, needs: barOf(comparison, figure), by });

/** Returns the percentage that says the same as a quorum, if there is one. */
function percentOf(quorum: Quorum): number | undefined {
  const read = readBar(conditionOf(quorum).needs);
  if (quorum.measure !== 'turnout' || read?.below === undefined || read.comparison === 'more than') return undefined;
  const percent = (read.above * 100) / read.below;
  return Number.isInteger(percent) && percent >= 1 && percent <= 100 ? percent : undefined;
}

/** Sets the quorum of the document, and leaves the plain one as it is. */
export function withWrittenQuorum({ rules, isByHead }: QuestionDraft, quorum: Quorum): Changes {
  const condition = quorum.figure.trim() === '' ? null : conditionOf(quorum);
  const written = { ...rules, ...withCondition(rules, isQuorum, condition) };
  return { rules: isByHead ? withQuorumUnits(written) : written };
}

/** Without a quorum, the base only marks a poll, which stays one. */
const withoutPlainQuorum = ({ isPoll }: QuestionDraft): Changes => ({ quorum: null, quorumOf: isPoll ? 'weight' : 'voters' });

export const withoutQuorum = (question: QuestionDraft): Changes => ({
  ...withoutPlainQuorum(question),
  rules: { ...question.rules, ...withCondition(question.rules, isQuorum, null) },
});

/** Sets the only quorum. The ledger takes no plain one for a meeting's vote. */
export function withQuorum(question: QuestionDraft, quorum: Quorum, isInMeeting: boolean): Changes {
  // In a count by head, only the document can ask for the roll's weights.
  const needsDocument = isInMeeting || (question.isByHead && quorum.by === 'weight');
  const percent = needsDocument ? undefined : percentOf(quorum);
  if (percent === undefined) return { ...withoutQuorum(question), ...withWrittenQuorum(question, quorum) };
  return { ...withoutQuorum(question), quorum: percent, quorumOf: quorum.by === 'weight' ? 'weight' : 'voters' };
}

const stepsOf = (question: QuestionDraft): TieStep[] => documentOf(question, optionsOf(question))?.ties ?? [];

function isPlainTie({ method, rules, isNominated }: QuestionDraft, last: LastStep): last is Exclude<LastStep, 'person'> {
  if (last === 'fail') return supportedRules(method, rules).ties;
  return last === 'lot' || (last === 'listed' && !isNominated && !transfersVotes(method));
}

/** Whether a stored order for ties picks whoever is listed first for exclusion too. No step says that, and the editor sets no such order. */
export const hasExcludingOrder = (question: QuestionDraft): boolean =>
  question.ties === 'listed' && !question.isNominated && transfersVotes(question.method) && stepsOf(question).length === 0;

/** Returns what settles a tie at last, or undefined if that is a step which only a file can state. */
export function lastStepOf(question: QuestionDraft): LastStep | undefined {
  const steps = stepsOf(question);
  if (steps.length > 0) return LAST_STEPS.find((step) => step === steps.at(-1));
  if (hasExcludingOrder(question)) return 'listed';
  const plain = tiesOf(question);
  return isPlainTie(question, plain) ? plain : 'lot';
}

/** Returns whether earlier stages break a tie, if the method has that setting. The gateway's default depends on the plain rule. */
export function earlierStagesOf(question: QuestionDraft): string | undefined {
  const { method, rules, settings } = question;
  if (!settingsOf(method, false).some(([name]) => name === 'earlier-stages')) return undefined;
  const hasTieOrder = !rules.ties?.length && lastStepOf(question) === 'listed';
  return settings['earlier-stages'] || (hasTieOrder && method !== 'scottish-stv' ? 'ignore' : 'decide');
}

/** Whether other steps than the method's usual ones come before the last. */
export function hasFurtherSteps(question: QuestionDraft): boolean {
  const steps = stepsOf(question);
  if (steps.length === 0) return false;
  return lastStepOf(question) === undefined || JSON.stringify(steps.slice(0, -1)) !== JSON.stringify(firstSteps(question));
}

/** Sets what settles a tie at last, and the method's settings, which decide what comes before. A file's further steps stay. */
export function withTies(question: QuestionDraft, last: LastStep, settings = question.settings): Changes {
  if (hasFurtherSteps(question)) return { rules: { ...question.rules, ...withLastStep(question, last) } };
  const rules = { ...question.rules, ties: undefined };
  if (isPlainTie(question, last)) return { settings, rules, ties: last };
  // An order for ties must not come back when the steps are removed.
  const ties = question.ties === 'listed' ? null : question.ties;
  return { settings, ties, rules: { ...rules, ...withLastStep({ ...question, settings, rules }, last) } };
}

/** Moves the quorum and a chosen rule for ties into the document, so that a file or saved rules have them. */
export function allWritten(question: QuestionDraft): QuestionDraft {
  const rules = { ...question.rules };
  if (question.quorum) rules.conditions = [...(rules.conditions ?? []), conditionOf(plainQuorumOf(question))];
  const last = lastStepOf(question);
  const isMotion = question.kind === 'motion' || question.kind === 'formalMotion';
  // Nobody chose that rule for a poll, and with a document it would be none.
  const isPreset = isMotion || (question.isPoll && last === 'fail');
  const written = { ...question, ...withoutPlainQuorum(question), rules };
  if (isPreset || stepsOf(question).length > 0 || last === 'lot' || last !== question.ties) return written;
  if (hasExcludingOrder(question)) return written;
  const settings = { 'earlier-stages': earlierStagesOf(question) };
  return { ...written, ties: null, rules: { ...rules, ...withLastStep({ ...question, settings }, last) } };
}

/** Removes all that `allWritten` would put into a file. */
export const withoutWritten = (question: QuestionDraft): QuestionDraft => withoutRules(allWritten(question));

/** Whether the document says something that the list of rules has no sentence for. */
export function hasFurtherRules(question: QuestionDraft): boolean {
  const document = documentOf(question, optionsOf(question)) ?? {};
  const { conditions = [], limits = [], lists = {}, ballot } = document;
  const listed = [isQuorum, isThreshold, isMoreYesThanNo].map((kind) => conditions.find(kind));
  return (
    conditions.some((condition) => !listed.includes(condition) || (condition.except ?? condition.only) !== undefined) ||
    conditions.some((condition) => condition.by !== undefined && !isQuorum(condition)) ||
    limits.some((limit) => (limit.held ?? limit.if_too_few) !== undefined) ||
    Object.keys(lists).length > 0 ||
    ballot === 'people' ||
    ballot === 'strike-outs' ||
    (document.default_option ?? document.quota ?? document.named_seats) !== undefined ||
    hasFurtherSteps(question)
  );
}
