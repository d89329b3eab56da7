import { useId, useRef, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Method } from 'voting-sdk/api/types';
import { METHODS } from 'voting-sdk/api/counting';
import { useMethodTitle } from '../../../i18n/methods';
import { announce } from '../../../ui/announcer';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { asKind, asMethod, copyOf, moved, newQuestion } from '../draft';
import type { Issue, Step } from '../checklist';
import { contestField } from '../fieldPath';
import { SelectField } from '../fields';
import { useErrorOf } from '../IssueList';
import { type Kind, KINDS, type QuestionDraft } from '../model';
import { MoveButtons } from '../MoveButtons';
import { SecrecyLimits } from '../SecrecyLimits';
import type { DraftState } from '../useDraft';
import { useMethodHint } from '../useMethodHint';
import { useRefocus } from '../useRefocus';
import { LimitFields, WinnerFields } from './LimitFields';
import { MoreFields, TextFields } from './MoreFields';
import { OptionsEditor } from './OptionsEditor';
import { Preview } from './Preview';
import type { QuestionUpdate } from './questionFields';
import { RankingNote } from './RankingNote';

const MAX_QUESTIONS = 50;

export type QuestionsState = Pick<DraftState, 'draft' | 'issues' | 'change' | 'changeQuestion'>;

interface QuestionsStepProps {
  state: QuestionsState;
  /** Whether the user has visited this step before. On the first visit, only a text that is too long shows its error. */
  isSeen: boolean;
  /** Without it, every question is for the whole roll. */
  onGo?: (step: Step, field: string) => void;
}

export function QuestionsStep({ state: { draft, issues, change, changeQuestion }, isSeen, onGo }: QuestionsStepProps) {
  const t = useTranslations('admin.questions');
  const root = useRef<HTMLDivElement>(null);
  const refocus = useRefocus(root);
  const { questions } = draft;

  const set = (next: QuestionDraft[]): void => change({ questions: next });
  const add = (): void => {
    const question = newQuestion();
    refocus(`${question.key}-title`);
    set([...questions, question]);
  };
  const duplicate = (question: QuestionDraft, place: number): void => {
    const copy = copyOf(question);
    refocus(`${copy.key}-title`);
    announce(t('questionCopiedSaid', { number: place + 2 }));
    set([...questions.slice(0, place + 1), copy, ...questions.slice(place + 1)]);
  };
  const remove = (place: number): void => {
    const next = questions[place + 1] ?? questions[place - 1];
    refocus(next ? `${next.key}-title` : 'add-question');
    announce(t('questionRemovedSaid', { number: place + 1 }));
    set(questions.filter((_, other) => other !== place));
  };
  const move = (place: number, to: number, button: string): void => {
    const question = questions[place];
    if (!question || to < 0 || to >= questions.length) return;
    refocus(`${question.key}-${button}`);
    announce(t('questionMovedSaid', { number: to + 1 }));
    set(moved(questions, place, to));
  };

  return (
    <div className="stack-wide" ref={root}>
      {questions.map((question, place) => (
        <QuestionCard
          key={question.key}
          question={question}
          place={place}
          count={questions.length}
          issues={isSeen ? issues : issues.filter(({ code }) => code.startsWith('long'))}
          onChange={(changes) => set(questions.map((other, at) => (at === place ? { ...other, ...changes } : other)))}
          onUpdate={(changes) => changeQuestion(question.key, changes)}
          onAudience={onGo && (() => onGo('voters', contestField(place, 'audience')))}
          onDuplicate={questions.length < MAX_QUESTIONS ? () => duplicate(question, place) : undefined}
          onMove={(to, button) => move(place, to, button)}
          onRemove={() => remove(place)}
        >
          <RankingNote secrecy={draft.secrecy} questions={[question]} />
          <SecrecyLimits issues={issues.filter((issue) => issue.question === place + 1)} change={change} />
        </QuestionCard>
      ))}
      <SecrecyLimits issues={issues.filter((issue) => issue.question === undefined)} change={change} />
      <div>
        <Button data-focus="add-question" aria-disabled={questions.length >= MAX_QUESTIONS} onClick={add}>
          {t('addQuestion')}
        </Button>
      </div>
    </div>
  );
}

interface QuestionCardProps {
  question: QuestionDraft;
  place: number;
  count: number;
  issues: Issue[];
  onChange: (changes: Partial<QuestionDraft>) => void;
  onUpdate: QuestionUpdate;
  onAudience?: () => void;
  onDuplicate?: () => void;
  onMove: (to: number, button: string) => void;
  onRemove: () => void;
  /** Notes below the limits. */
  children: ReactNode;
}

function QuestionCard({ question, place, count, issues, onChange, onUpdate, onAudience, onDuplicate, onMove, onRemove, children }: QuestionCardProps) {
  const t = useTranslations();
  const id = useId();
  const number = place + 1;
  const errorOf = useErrorOf(issues, number);
  const fields = { question, place, errorOf, onChange };
  const isMotion = question.kind === 'formalMotion';
  return (
    <section id={`contests[${place}]`} className="card question" aria-labelledby={id}>
      <div className="spread">
        <h2 id={id} className="h3">
          {t('admin.questions.question', { number })}
        </h2>
        {count > 1 && (
          <MoveButtons
            focusKey={question.key}
            place={place}
            count={count}
            labels={{
              up: t('admin.questions.questionUp', { number }),
              down: t('admin.questions.questionDown', { number }),
              remove: t('admin.questions.removeQuestion', { number }),
            }}
            onMove={onMove}
            onRemove={onRemove}
          />
        )}
      </div>
      <div className="question-columns">
        <div className="stack-wide">
          <div className="stack">
            <Field
              id={contestField(place, 'title')}
              label={t(isMotion ? 'admin.statutes.motion.title' : 'admin.questions.text')}
              error={errorOf('longQuestion', 'longMotion')}
              data-focus={`${question.key}-title`}
              value={question.title}
              autoComplete="off"
              onChange={(event) => onChange({ title: event.target.value })}
            />
            <KindFields question={question} place={place} onChange={onChange} />
          </div>
          {isMotion ? (
            <TextFields {...fields} onUpdate={onUpdate} />
          ) : (
            <>
              <OptionsEditor
                id={contestField(place, 'options')}
                options={question.options}
                error={errorOf('longName', 'longNote')}
                onChange={(options) => onChange({ options })}
              />
              <LimitFields {...fields} />
            </>
          )}
          {children}
          <WinnerFields {...fields} />
          <MoreFields {...fields} onUpdate={onUpdate} onAudience={onAudience} onDuplicate={onDuplicate} />
        </div>
        <Preview question={question} />
      </div>
    </section>
  );
}

/** Selects a preset or a count method. */
function KindFields({ question, place, onChange }: Pick<QuestionCardProps, 'question' | 'place' | 'onChange'>) {
  const t = useTranslations();
  const titleOf = useMethodTitle();
  const hintOf = useMethodHint();
  const { kind, method, seats } = question;
  const choose = (chosen: Kind | Method): void => {
    const known = KINDS.find((one) => one === chosen);
    const answers = known === 'formalMotion' ? (['admin.statutes.motion.for', 'admin.statutes.motion.against'] as const) : (['admin.questions.yes', 'admin.questions.no'] as const);
    onChange(known ? asKind(question, known, answers.map((key) => t(key))) : asMethod(question, chosen as Method));
  };
  return (
    <>
      <SelectField<Kind | Method>
        id={contestField(place, 'method')}
        label={t('admin.questions.kind')}
        hint={kind ? t(`admin.questions.kinds.${kind}.hint`) : hintOf(method)}
        value={kind ?? method}
        options={KINDS.map((value) => ({ value, label: t(`admin.questions.kinds.${value}.name`) }))}
        more={{ label: t('admin.questions.otherWays'), options: METHODS.map((value) => ({ value, label: titleOf(value) })) }}
        onChange={choose}
      />
      {kind === 'seats' && (
        <SelectField
          label={t('admin.questions.choosing')}
          hint={method === 'plurality' ? undefined : hintOf(method)}
          value={method === 'plurality' ? 'mark' : 'rank'}
          options={(['mark', 'rank'] as const).map((value) => ({ value, label: t(`admin.questions.choosingBy.${value}`) }))}
          onChange={(way) => onChange(way === 'mark' ? { method: 'plurality', max: seats } : { method: 'scottish-stv', max: null })}
        />
      )}
    </>
  );
}
