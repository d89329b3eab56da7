/** The quorum, and the threshold for lists. */
import { type ReactNode, useContext, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Condition, Measure } from 'voting-sdk/bylaws/types';
import { Field } from '../../../ui/Field';
import { SelectField } from '../fields';
import { InMeeting } from '../steps/questionFields';
import { useDebounced } from '../useDebounced';
import { COMPARISONS, type Comparison } from './bars';
import { barOf, type ConditionKind, givesSeatsToLists, isQuorum, isThreshold, partsOf, withCondition } from './controls';
import type { ControlProps } from './parts';
import { barSlip } from './slips';
import { useSlipText } from './useSlipText';

export function ConditionFields(props: ControlProps): ReactNode {
  const t = useTranslations('ownRules.quorum');
  const { question, onRules } = props;
  const isInMeeting = useContext(InMeeting);
  const quorum = question.rules.conditions?.find(isQuorum);
  const [chosen, setChosen] = useState<Measure>('turnout');
  const percent = quorum ? null : question.quorum;
  const choose = (measure: Measure): void => {
    setChosen(measure);
    if (quorum) onRules(withCondition(question.rules, isQuorum, { ...quorum, measure }));
  };
  return (
    <>
      {percent ? (
        <p className="muted">{t('inPercent', { percent })}</p>
      ) : (
        <BarFields {...props} name="quorum" kind={isQuorum} measure={chosen} />
      )}
      {!percent && (isInMeeting || quorum?.measure === 'attendance') && (
        <SelectField<Measure>
          label={t('measure')}
          hint={t('inMeeting')}
          value={quorum?.measure ?? chosen}
          options={(['turnout', 'attendance'] as const).map((value) => ({
            value,
            label: t(`measures.${value}`),
          }))}
          onChange={choose}
        />
      )}
      {(givesSeatsToLists(question) || question.rules.conditions?.some(isThreshold)) && (
        <BarFields {...props} name="threshold" kind={isThreshold} measure="votes" />
      )}
    </>
  );
}

interface BarFieldsProps extends ControlProps {
  name: 'quorum' | 'threshold';
  kind: ConditionKind;
  /** The measure of a new condition. */
  measure: Measure;
}

function BarFields({ id, question: { rules }, name, kind, measure, onRules }: BarFieldsProps): ReactNode {
  const t = useTranslations('ownRules');
  const condition = rules.conditions?.find(kind);
  const [comparison, figure] = partsOf(condition?.needs);
  const isInMeeting = useContext(InMeeting);
  const textOf = useSlipText();
  const slip = barSlip(condition?.needs);
  // Half a fraction is no slip while it is being typed.
  const isSettled = useDebounced(slip ?? '') === slip;
  const set = (words: Comparison, typed: string): void => {
    // The base is the usual one, and a fixed number must not state any.
    const next: Condition = {
      measure,
      ...condition,
      of: undefined,
      needs: barOf(words, typed),
    };
    onRules(withCondition(rules, kind, typed.trim() === '' ? null : next));
  };
  return (
    <div id={condition && `${id}.conditions[${rules.conditions?.indexOf(condition)}]`} className="stack">
      <Field
        label={t(`${name}.label`)}
        hint={t(name === 'quorum' && isInMeeting ? 'quorum.meetingHint' : `${name}.hint`)}
        error={isSettled ? textOf(slip) : undefined}
        value={figure}
        autoComplete="off"
        onChange={({ target }) => set(comparison, target.value)}
      />
      {condition && (
        <SelectField
          label={t(`${name}.exactly`)}
          value={comparison}
          options={COMPARISONS.map((value) => ({
            value,
            label: t(value === 'at least' ? 'isEnough' : 'isNotEnough'),
          }))}
          onChange={(words) => set(words, figure)}
        />
      )}
    </div>
  );
}
