/** The fields of the unfolded question. */
import { lazy, type ReactNode, Suspense, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { METHODS, TITLES } from 'voting-sdk/api/counting';
import type { Method } from 'voting-sdk/api/types';
import { useMethodTitle } from '../../../i18n/methods';
import { withTexts } from '../../../i18n/sections';
import { Field } from '../../../ui/Field';
import { AbstainWarning } from '../AbstainWarning';
import type { Issue } from '../checklist';
import { asMethod, contestOf, decidesMotion } from '../draft';
import { contestField, focusField } from '../fieldPath';
import { SelectField } from '../fields';
import { useErrorOf } from '../IssueList';
import { MoveButtons } from '../MoveButtons';
import { KINDS, type Kind, type QuestionDraft } from '../model';
import { nounOf } from '../nouns';
import { labelFields, RuleList } from '../rules';
import { withUsualSteps } from '../rules/controls';
import { countedBy, FURTHER_METHODS, type Further } from '../rules/counting';
import { hasPeople, labelNames, reservedSeats } from '../rules/document';
import { useAsKind } from '../useAsKind';
import { useMethodHint } from '../useMethodHint';
import type { WantedField } from '../useOpenQuestion';
import { ElectionWarning } from './ElectionWarning';
import { MoreFields, TextFields } from './MoreFields';
import { NominatedField } from './NominatedField';
import { OptionsEditor } from './OptionsEditor';
import type { QuestionFieldsProps, QuestionUpdate } from './questionFields';
import { WayFields } from './RuleFields';

const AllPhotos = lazy(() => withTexts('files', () => import('./AllPhotos')));

interface QuestionCardProps {
  question: QuestionDraft;
  place: number;
  count: number;
  issues: Issue[];
  wanted?: WantedField;
  /** The button that opens the preview, if that is not beside the card. */
  preview: ReactNode;
  onUpdate: QuestionUpdate;
  onAudience?: () => void;
  onMove: (to: number, button: string) => void;
  onRemove: () => void;
  /** Notes and fields below the rules. */
  children: ReactNode;
}

export function QuestionCard({
  question,
  place,
  count,
  issues,
  wanted,
  preview,
  onUpdate,
  onAudience,
  onMove,
  onRemove,
  children,
}: QuestionCardProps) {
  const t = useTranslations('admin');
  const id = useId();
  const number = place + 1;
  const errorOf = useErrorOf(issues, number);
  const onChange = (changes: Partial<QuestionDraft>): void => onUpdate((now) => withUsualSteps(now, changes));
  const fields = { question, place, errorOf, onChange };
  const isMotion = question.kind === 'formalMotion';
  const noun = nounOf(contestOf(question), question.kind);
  const labels = labelNames(question);
  const seats = reservedSeats(question);
  const hints = [];
  if (seats.some(({ label }) => label !== '')) hints.push(t('ruleList.reserved.hint'));
  if (labels.length > 0) hints.push(t('ruleList.labelsPublic'));
  return (
    <section id={`contests[${place}]`} className="card question" aria-labelledby={id}>
      {/* A sole question needs no number. */}
      <div className={count > 1 || preview ? 'spread spread-centred' : 'visually-hidden'}>
        <h2 id={id} className="h3">
          {t('questions.question', { number })}
        </h2>
        <div className="row">
          {preview}
          {count > 1 && (
            <MoveButtons
              focusKey={question.key}
              place={place}
              count={count}
              labels={{
                up: t('questions.questionUp', { number }),
                down: t('questions.questionDown', { number }),
                remove: t('questions.removeQuestion', { number }),
              }}
              onMove={onMove}
              onRemove={onRemove}
            />
          )}
        </div>
      </div>
      <div className="stack">
        <Field
          id={contestField(place, 'title')}
          label={t(isMotion ? 'statutes.motion.title' : 'questions.text')}
          error={errorOf('longQuestion', 'longMotion')}
          data-focus={`${question.key}-title`}
          value={question.title}
          autoComplete="off"
          onChange={(event) => onChange({ title: event.target.value })}
        />
        <KindFields {...fields} />
      </div>
      {isMotion ? (
        !question.isNominated && <TextFields {...fields} onUpdate={onUpdate} />
      ) : (
        <OptionsEditor
          id={contestField(place, 'options')}
          noun={noun}
          options={question.options}
          error={errorOf('longName', 'longNote', 'sameOption', 'optionName', 'manyOptions')}
          onUpdate={onUpdate}
          fieldsOf={labelFields(question)}
          areFieldsBeside={labels.length === 1 && seats.length === 1 && !hasPeople(question)}
          fieldsHint={hints.join(' ')}
        >
          {noun !== 'answer' && noun !== 'date' && !(question.isNominated && question.options.length === 0) && (
            <Suspense>
              <AllPhotos options={question.options} onUpdate={onUpdate} />
            </Suspense>
          )}
        </OptionsEditor>
      )}
      <ElectionWarning question={question} />
      <AbstainWarning question={question} />
      <NominatedField {...fields} />
      <RuleList {...fields} wanted={wanted} onUpdate={onUpdate} onAudience={onAudience} />
      {children}
      {!isMotion && <MoreFields {...fields} onUpdate={onUpdate} />}
    </section>
  );
}

const COMMON_KINDS: readonly Kind[] = KINDS.filter((kind) => kind !== 'lists');

/** Selects a common kind of vote or, after one more press, any preset or count method. One line holds it with its numbers. */
function KindFields(fields: QuestionFieldsProps) {
  const { question, place, onChange } = fields;
  const t = useTranslations('admin.questions');
  const titleOf = useMethodTitle(TITLES);
  const hintOf = useMethodHint();
  const asKind = useAsKind();
  const { kind } = question;
  const method = countedBy(question);
  const id = contestField(place, 'method');
  const isCommon = kind !== null && COMMON_KINDS.includes(kind);
  const [hasAll, setHasAll] = useState(false);
  if (!isCommon && !hasAll) setHasAll(true);
  const offerAll = (): void => {
    setHasAll(true);
    focusField(id, 'nearest');
  };
  let hint = kind ? t(`kinds.${kind}.hint`) : hintOf(method);
  if ((kind === 'post' || kind === 'seats') && method !== 'plurality') hint = t(`choosingHint.${kind}`);
  if (kind === 'motion' && !decidesMotion(question)) hint = hintOf(method);
  const methods = [...METHODS, ...FURTHER_METHODS].map((value) => ({ value, label: titleOf(value) }));
  const choose = (chosen: Kind | Method | Further): void => {
    const known = KINDS.find((one) => one === chosen);
    onChange(known ? asKind(question, known) : asMethod(question, chosen as Method | Further));
  };
  return (
    <div>
      <div className="row">
        <SelectField<Kind | Method | Further>
          id={id}
          label={t('kind')}
          describedBy={`${id}-hint`}
          value={kind ?? method}
          options={(hasAll ? KINDS : COMMON_KINDS).map((value) => ({ value, label: t(`kinds.${value}.name`) }))}
          more={hasAll ? { label: t('otherWays'), options: methods } : []}
          onChange={choose}
        />
        <WayFields {...fields} describedBy={`${id}-hint`} />
      </div>
      <p className="field-hint">
        <span id={`${id}-hint`}>{hint}</span>{' '}
        {!hasAll && (
          <button type="button" className="link-button" onClick={offerAll}>
            {t('moreKinds')}
          </button>
        )}
      </p>
    </div>
  );
}
