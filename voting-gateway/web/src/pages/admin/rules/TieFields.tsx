/** Who or what settles a tie. */
import { type ReactNode, useContext } from 'react';
import { useTranslations } from 'use-intl';
import { contestField } from '../fieldPath';
import { SelectField } from '../fields';
import { SettingFields } from '../SettingFields';
import { HasCastingVote, type QuestionFieldsProps } from '../steps/questionFields';
import { LAST_STEPS, type LastStep } from './controls';
import { hasFurtherSteps, lastStepOf, withTies } from './forms';

export function TieFields({ question, place, onChange }: QuestionFieldsProps): ReactNode {
  const t = useTranslations('admin.questions');
  const hasCastingVote = useContext(HasCastingVote);
  const last = lastStepOf(question);
  const isMotion = question.kind === 'formalMotion';
  const steps = LAST_STEPS.filter((step) => !isMotion || step === 'person' || step === 'fail' || step === last);
  const choices: (LastStep | 'file')[] = last ? steps : ['file', ...steps];
  return (
    <>
      <SelectField
        id={contestField(place, 'ties')}
        label={t('ties')}
        hint={last && t(`tiesHint.${hasCastingVote && last === 'fail' ? 'casting' : last}`)}
        value={last ?? 'file'}
        options={choices.map((value) => ({ value, label: t(`tieRules.${value}`) }))}
        onChange={(chosen) => chosen !== 'file' && onChange(withTies(question, chosen))}
      />
      {last && !hasFurtherSteps(question) && (
        <SettingFields
          method={question.method}
          only="earlier-stages"
          onPaper={false}
          settings={question.settings}
          onChange={(settings) => onChange(withTies(question, last, settings))}
        />
      )}
    </>
  );
}
