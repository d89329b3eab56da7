/** The quorum, and the threshold for lists. */
import { type ReactNode, useContext, useState } from 'react';
import { useTranslations } from 'use-intl';
import { QUORUM_BASES } from 'voting-sdk/api/enums';
import type { Measure } from 'voting-sdk/bylaws/types';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { contestField, focusField } from '../fieldPath';
import { SelectField } from '../fields';
import { InMeeting, type QuestionFieldsProps } from '../steps/questionFields';
import { useDebounced } from '../useDebounced';
import { COMPARISONS, type Comparison } from './bars';
import { barOf, isQuorum, isThreshold, partsOf, withCondition } from './controls';
import { type Quorum, quorumIn, withQuorum, withWrittenQuorum } from './forms';
import type { ControlProps } from './parts';
import { barSlip } from './slips';
import { useSlipText } from './useSlipText';

export function QuorumFields({ question, place, onChange }: QuestionFieldsProps): ReactNode {
  const t = useTranslations();
  const isInMeeting = useContext(InMeeting);
  // "1/2" is stored as 50%, and must not turn into that while it is being typed.
  const [quorum, setQuorum] = useState(() => quorumIn(question));
  // A file or another client may have set a quorum in each form. Both hold until the organiser removes one.
  const [hasBoth, setHasBoth] = useState(Boolean(question.quorum && question.rules.conditions?.some(isQuorum)));
  // Each change starts from these. Otherwise a further quorum would move up, and be overwritten by the next one.
  const [conditions] = useState(question.rules.conditions);
  const base = { ...question, rules: { ...question.rules, conditions } };
  const id = contestField(place, 'quorum_percent');
  const set = (changes: Partial<Quorum>): void => {
    const next = { ...quorum, ...changes };
    setQuorum(next);
    onChange(hasBoth ? withWrittenQuorum(base, next) : withQuorum(base, next, isInMeeting));
  };
  const dropSecond = (): void => {
    setHasBoth(false);
    onChange(withQuorum(base, quorum, isInMeeting));
    focusField(id);
  };
  return (
    <>
      <BarFields id={id} name="quorum" {...quorum} onChange={(comparison, figure) => set({ comparison, figure })} />
      {(isInMeeting || quorum.measure === 'attendance') && (
        <SelectField<Measure>
          label={t('ownRules.quorum.measure')}
          hint={t('ownRules.quorum.inMeeting')}
          value={quorum.measure}
          options={(['turnout', 'attendance'] as const).map((value) => ({ value, label: t(`ownRules.quorum.measures.${value}`) }))}
          onChange={(measure) => set({ measure })}
        />
      )}
      <SelectField
        label={t('admin.questions.quorumOf')}
        value={quorum.by === 'weight' ? 'weight' : 'voters'}
        options={QUORUM_BASES.map((value) => ({ value, label: t(`admin.questions.quorumBases.${value}`) }))}
        onChange={(base) => set({ by: base === 'weight' ? 'weight' : undefined })}
      />
      {hasBoth && (
        <div>
          <Button onClick={dropSecond}>{t('admin.ruleList.dropSecond', { percent: question.quorum ?? 0 })}</Button>
        </div>
      )}
    </>
  );
}

export function ThresholdFields({ id, question: { rules }, onRules }: ControlProps): ReactNode {
  // Each change starts from these, so that emptying the field on the way loses neither exceptions nor a further threshold.
  const [conditions] = useState(rules.conditions);
  const condition = conditions?.find(isThreshold);
  const [[comparison, figure], setParts] = useState(partsOf(condition?.needs));
  const set = (words: Comparison, typed: string): void => {
    setParts([words, typed]);
    // The base is the usual one, and a fixed number must not state any.
    const next = { ...condition, measure: 'votes', of: undefined, needs: barOf(words, typed) } as const;
    onRules(withCondition({ conditions }, isThreshold, typed.trim() === '' ? null : next));
  };
  return <BarFields id={`${id}.threshold`} name="threshold" comparison={comparison} figure={figure} onChange={set} />;
}

interface BarFieldsProps {
  id: string;
  name: 'quorum' | 'threshold';
  comparison: Comparison;
  figure: string;
  onChange: (comparison: Comparison, figure: string) => void;
}

function BarFields({ id, name, comparison, figure, onChange }: BarFieldsProps): ReactNode {
  const t = useTranslations('ownRules');
  const isInMeeting = useContext(InMeeting);
  const textOf = useSlipText();
  const isEmpty = figure.trim() === '';
  const slip = isEmpty ? undefined : barSlip(barOf(comparison, figure));
  // Half a fraction is no slip while it is being typed.
  const isSettled = useDebounced(slip ?? '') === slip;
  return (
    <>
      <Field
        id={id}
        label={t(`${name}.label`)}
        hint={t(name === 'quorum' && isInMeeting ? 'quorum.meetingHint' : `${name}.hint`)}
        error={isSettled ? textOf(slip) : undefined}
        value={figure}
        autoComplete="off"
        onChange={({ target }) => onChange(...partsOf(barOf(comparison, target.value)))}
      />
      {!isEmpty && (
        <SelectField
          label={t(`${name}.exactly`)}
          value={comparison}
          options={COMPARISONS.map((value) => ({ value, label: t(value === 'at least' ? 'isEnough' : 'isNotEnough') }))}
          onChange={(words) => onChange(words, figure)}
        />
      )}
    </>
  );
}
