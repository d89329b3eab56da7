/** Who or what settles a tie. */
import { type ReactNode, useContext } from 'react';
import { useTranslations } from 'use-intl';
import { contestField } from '../fieldPath';
import { SelectField } from '../fields';
import { SettingFields } from '../SettingFields';
import { HasCastingVote, type QuestionFieldsProps } from '../steps/questionFields';
import { LAST_STEPS } from './controls';
import { hasExcludingOrder, hasFurtherSteps, lastStepOf, withTies } from './forms';

export function TieFields({ question, place, onChange }: QuestionFieldsProps): ReactNode {
  const t = useTranslations('admin.questions');
  const hasCastingVote = useContext(HasCastingVote);
  const last = lastStepOf(question);
  const isMotion = question.kind === 'formalMotion';
  const steps = LAST_STEPS.filter((step) => !isMotion || step === 'person' || step === 'fail' || step === last);
  const excludes = hasExcludingOrder(question);
  const shown = excludes ? 'excluded' : (last ?? 'file');
  const choices: (typeof shown)[] = shown === last ? steps : [shown, ...steps];
  return (
    <>
      <SelectField
        id={contestField(place, 'ties')}
        label={t('ties')}
        hint={last && t(`tiesHint.${hasCastingVote && last === 'fail' ? 'casting' : last}`)}
        value={shown}
        options={choices.map((value) => ({ value, label: t(`tieRules.${value}`) }))}
        onChange={(chosen) => chosen !== 'file' && chosen !== 'excluded' && onChange(withTies(question, chosen))}
      />
      {last && !hasFurtherSteps(question) && (
        <SettingFields
          method={question.method}
          only="earlier-stages"
          onPaper={false}
          settings={question.settings}
          onChange={(settings) => onChange(excludes ? { settings } : withTies(question, last, settings))}
        />
      )}
    </>
  );
}
