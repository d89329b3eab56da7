/** The rules that say when a question is decided: the majority, the threshold, the quorum and ties. */
import { useContext } from 'react';
import { useTranslations } from 'use-intl';
import { formOf, transfersVotes, usesScores } from 'voting-sdk/ballot/form';
import { canShuffle, decidesMotion } from '../draft';
import { supportedRules } from '../methods';
import { MajorityFields, useMeaning } from '../steps/MajorityFields';
import { HasCastingVote, type QuestionFieldsProps } from '../steps/questionFields';
import { QuorumFields, ThresholdFields } from './ConditionFields';
import { type ConditionKind, givesSeatsToLists, isQuorum, isThreshold, partsOf, withCondition } from './controls';
import { documentOf } from './document';
import {
  earlierStagesOf,
  hasExcludingOrder,
  hasFurtherSteps,
  lastStepOf,
  plainQuorumOf,
  type Quorum,
  quorumIn,
  withoutQuorum,
} from './forms';
import type { ControlProps } from './parts';
import type { Rule } from './rule';
import { TieFields } from './TieFields';

export function useCountRules(fields: QuestionFieldsProps, controls: ControlProps): Rule[] {
  const t = useTranslations('admin.ruleList');
  const hasCastingVote = useContext(HasCastingVote);
  const { question, errorOf } = fields;
  const { method, rules } = question;
  const { conditions = [] } = rules;
  const meaning = useMeaning(question);
  const pathOf = (kind: ConditionKind): string => `rules.conditions[${conditions.findIndex(kind)}]`;

  const takesMajority = supportedRules(method, rules).thresholds;
  let majority = meaning?.rule ?? t('unfinished', { name: t('names.majority') });
  if (question.majority === 'most-votes') majority = t(usesScores(method) ? 'mostPoints' : 'mostVotes');
  // "The most votes win" would contradict a condition on the votes, and a ballot that goes by the share of yes.
  const inForce = documentOf(question, []);
  const isOverruled = inForce?.ballot === 'yes-no-by-share' || inForce?.conditions?.some(({ measure }) => measure === 'votes');
  const hasMajority = question.majority !== 'most-votes' || !isOverruled;

  const threshold = conditions.find(isThreshold);
  const [comparison, figure] = partsOf(threshold?.needs);
  const bar = t(`bars.${comparison}`, { figure });
  const isMotion = decidesMotion(question);
  let thresholdWords = t('threshold', { bar, who: givesSeatsToLists(question) ? 'list' : 'candidate', form: formOf(method) });
  if (isMotion) thresholdWords = t('motionThreshold', { bar });
  if (question.kind === 'formalMotion' && question.majority === 'most-votes') thresholdWords += ` ${t('moreFor')}`;

  const quorumWords = (quorum: Quorum): string =>
    t(`quorum.${quorum.measure === 'attendance' ? 'attendance' : 'turnout'}`, {
      bar: t(`bars.${quorum.comparison}`, { figure: quorum.figure }),
      by: quorum.by ?? 'heads',
    });
  const quorums = [];
  if (conditions.some(isQuorum)) quorums.push(quorumWords(quorumIn(question)));
  if (question.quorum) quorums.push(quorumWords(plainQuorumOf(question)));

  const last = hasExcludingOrder(question) ? 'excluded' : (lastStepOf(question) ?? 'file');
  const earlierStages = earlierStagesOf(question);
  const failed = isMotion ? 'motion' : 'fail';
  const ties = [last === 'fail' ? t(`ties.${hasCastingVote ? 'casting' : failed}`) : t(`ties.${last}`)];
  const isShuffled = question.order === 'drawn' && canShuffle(question);
  if (isShuffled && (last === 'listed' || last === 'excluded')) ties.push(t('ties.thisOrder'));
  if (hasFurtherSteps(question)) {
    if (last !== 'file' && rules.ties?.length !== 1) ties.push(t('ties.further'));
    else if (last !== 'file' && transfersVotes(method)) ties.push(t('ties.noStages'));
  } else if (givesSeatsToLists(question)) {
    ties.push(t('ties.moreVotes'));
  } else if (earlierStages) {
    ties.push(t(earlierStages === 'ignore' ? 'ties.noStages' : 'ties.stages'));
  }

  return [
    {
      key: 'majority',
      name: t('names.majority'),
      sentence: takesMajority && hasMajority ? majority : undefined,
      isOffered: takesMajority,
      error: errorOf('majorityScores', 'majoritySeats', 'fraction'),
      paths: ['majority', 'required_majority', 'thresholds.majority'],
      fields: takesMajority && <MajorityFields {...fields} />,
    },
    {
      key: 'threshold',
      name: t('names.threshold'),
      sentence: threshold && thresholdWords,
      isOffered: givesSeatsToLists(question),
      paths: [pathOf(isThreshold)],
      fields: <ThresholdFields {...controls} />,
      removed: { rules: { ...rules, ...withCondition(rules, isThreshold, null) } },
    },
    {
      key: 'quorum',
      name: t('names.quorum'),
      sentence: quorums.join(' ') || undefined,
      isOffered: true,
      error: errorOf('quorum'),
      paths: ['quorum_percent', 'quorum_of', 'thresholds.quorum_percent', pathOf(isQuorum)],
      fields: <QuorumFields {...fields} />,
      removed: withoutQuorum(question),
    },
    {
      key: 'ties',
      name: t('names.ties'),
      sentence: ties.join(' '),
      paths: ['ties', 'tie_order', 'earlier_stages', 'rules.ties'],
      fields: <TieFields {...fields} />,
      removed: rules.ties?.length ? { rules: { ...rules, ties: undefined } } : undefined,
    },
  ];
}
