import { useTranslations } from 'use-intl';
import { Field } from '../../../ui/Field';
import { ChoiceField, TextArea } from '../fields';
import { useErrorOf } from '../IssueList';
import { KINDS } from '../model';
import { useAsKind } from '../useAsKind';
import type { DraftState } from '../useDraft';

interface BasicsStepProps {
  state: DraftState;
  wantsTitle: boolean;
  /** Whether to offer the presets. */
  isNew: boolean;
}

export function BasicsStep({ state: { draft, issues, change }, wantsTitle, isNew }: BasicsStepProps) {
  const t = useTranslations('admin');
  const errorOf = useErrorOf(issues);
  const asKind = useAsKind();
  const [first, ...others] = draft.questions;
  return (
    <div className="card stack-wide basics">
      <Field
        id="title"
        label={t('basics.title')}
        hint={t('basics.titleHint')}
        error={wantsTitle ? errorOf('title', 'titleLong') : errorOf('titleLong')}
        value={draft.title}
        onChange={(event) => change({ title: event.target.value })}
        required
        autoComplete="off"
      />
      {isNew && first?.kind && others.length === 0 && (
        <ChoiceField
          legend={t('questions.kind')}
          value={first.kind}
          choices={KINDS.map((value) => ({ value, name: t(`questions.kinds.${value}.name`), hint: t(`questions.kinds.${value}.hint`) }))}
          onChange={(kind) => change({ questions: [asKind(first, kind)] })}
        />
      )}
      <TextArea
        id="description"
        error={errorOf('descriptionLong')}
        label={t('basics.description')}
        hint={t('basics.descriptionHint')}
        rows={3}
        value={draft.description}
        onChange={(description) => change({ description })}
      />
    </div>
  );
}
