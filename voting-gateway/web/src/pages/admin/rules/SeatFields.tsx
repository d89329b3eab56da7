/** The kind of ballot, and who else gets a place. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { usesScores } from 'voting-sdk/ballot/form';
import { isYesNo } from 'voting-sdk/bylaws/cells';
import { asMethod } from '../draft';
import { CheckField, NumberField, SelectField } from '../fields';
import { MAX_SEATS } from '../methods';
import type { QuestionDraft } from '../model';
import { givesSeatsToLists, withCondition } from './controls';
import { isFurther } from './counting';
import { isMoreYesThanNo, MORE_YES_THAN_NO } from './document';
import type { ControlProps } from './parts';
import { MAX_POINTS, pointsSlip, seatsSlip, USUAL_POINTS } from './slips';
import { useSlipText } from './useSlipText';

const BALLOTS = ['usual', 'yes-no', 'yes-no-by-share', 'points'] as const;
type Ballot = (typeof BALLOTS)[number];

/** Returns how voters answer without a ballot of the rules. Approval voting only carries "Yes or no for each". */
function usualWayOf(question: QuestionDraft): NonNullable<QuestionDraft['usualWay']> {
  const { kind, min, max, seats, rules, usualWay } = question;
  const isSeveral = (seats ?? 1) > 1;
  // Seats may have been added since, which a kind for one seat would hide.
  const fits = !isSeveral || (usualWay?.kind !== 'post' && usualWay?.kind !== 'date');
  if (usualWay && fits && (isYesNo(rules) || rules.total_points !== undefined)) return usualWay;
  if (isYesNo(rules)) return { kind: isSeveral ? 'seats' : 'post', method: 'plurality', min: null, max: null };
  return { kind, method: rules.method && isFurther(rules.method) ? rules.method : question.method, min, max };
}

export function asBallot(question: QuestionDraft, ballot: Ballot): QuestionDraft {
  const { ballot: _, total_points: _total, ...rules } = question.rules;
  const usualWay = usualWayOf(question);
  if (ballot === 'usual') {
    const { method: usual, ...way } = usualWay;
    return { ...asMethod({ ...question, rules }, usual), ...way };
  }
  const method = ballot === 'points' ? 'score' : 'approval';
  const next = { ...asMethod({ ...question, rules }, method), ...(method !== question.method && { min: null, max: null }) };
  // Few statutes elect somebody whom most voters have rejected.
  const usualBar = !isYesNo(question.rules) && withCondition(next.rules, isMoreYesThanNo, MORE_YES_THAN_NO);
  const own = ballot === 'points' ? { total_points: question.maxScore ?? USUAL_POINTS } : { ballot, ...usualBar };
  return { ...next, usualWay, rules: { ...next.rules, ...own } };
}

export function BallotFields({ id, question, onRules, onChange }: ControlProps): ReactNode {
  const t = useTranslations('ownRules');
  const textOf = useSlipText();
  const { method, rules } = question;
  const hasTotal = usesScores(method) && rules.total_points !== undefined;
  return (
    <>
      <SelectField<Ballot>
        id={`${id}.ballot`}
        label={t('ballot.label')}
        value={hasTotal ? 'points' : isYesNo(rules) ? (rules.ballot as Ballot) : 'usual'}
        options={BALLOTS.map((value) => ({ value, label: t(`ballot.kinds.${value}`) }))}
        onChange={(ballot) => onChange(asBallot(question, ballot))}
      />
      {isYesNo(rules) && method === 'approval' && (
        <CheckField
          label={t('ballot.moreYes')}
          hint={t('ballot.moreYesHint')}
          checked={rules.conditions?.some(isMoreYesThanNo) ?? false}
          onChange={(isOn) => onRules(withCondition(rules, isMoreYesThanNo, isOn ? MORE_YES_THAN_NO : null))}
        />
      )}
      {hasTotal && (
        <NumberField
          id={`${id}.total_points`}
          label={t('ballot.total')}
          hint={t('ballot.totalHint')}
          error={textOf(pointsSlip(question))}
          value={rules.total_points || null}
          max={MAX_POINTS}
          onChange={(total) => onRules({ total_points: total ?? 0 })}
        />
      )}
    </>
  );
}

export function SubstituteField({ id, question, onRules }: ControlProps): ReactNode {
  const t = useTranslations('ownRules');
  const textOf = useSlipText();
  const { substitutes } = question.rules;
  return (
    <NumberField
      id={`${id}.substitutes`}
      label={t('substitutes.label')}
      hint={t(givesSeatsToLists(question) ? 'substitutes.listsHint' : 'substitutes.hint')}
      error={textOf(seatsSlip(substitutes))}
      value={substitutes ?? null}
      min={0}
      max={MAX_SEATS}
      onChange={(count) => onRules({ substitutes: count || undefined })}
    />
  );
}
