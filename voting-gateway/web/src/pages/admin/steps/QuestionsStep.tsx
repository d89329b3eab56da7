/** The questions: one of them unfolded, the others a line each, beside the preview of a phone. */
import { useRef, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { TITLES } from 'voting-sdk/api/counting';
import { MAX_CONTESTS } from 'voting-sdk/api/limits';
import { useMethodTitle } from '../../../i18n/methods';
import { announce } from '../../../ui/announcer';
import { Button } from '../../../ui/Button';
import { Icon } from '../../../ui/Icon';
import { contestOf, copyOf, moved, newQuestion } from '../draft';
import { isSecrecyLimit, type Step } from '../checklist';
import { contestField } from '../fieldPath';
import type { QuestionDraft } from '../model';
import { nounOf, useNoun } from '../nouns';
import { countedBy } from '../rules/counting';
import { SecrecyLimits } from '../SecrecyLimits';
import type { DraftState } from '../useDraft';
import type { OpenQuestion } from '../useOpenQuestion';
import { useRefocus } from '../useRefocus';
import { useUnlessUploading } from '../useUnlessUploading';
import { Preview, PreviewButton, useHasRoomForPreview } from './Preview';
import { QuestionCard } from './QuestionCard';
import { RankingNote } from './RankingNote';

export type QuestionsState = Pick<DraftState, 'draft' | 'issues' | 'change' | 'changeQuestion'>;

interface QuestionsStepProps {
  state: QuestionsState;
  opened: OpenQuestion;
  /** Whether the user has visited this step before. On the first visit, only a text that is too long shows its error. */
  isSeen: boolean;
  /** Without it, the fields cannot lead to the step where an audience is chosen. */
  onGo?: (step: Step, field: string) => void;
  /** Further fields of the unfolded question. */
  children?: ReactNode;
}

export function QuestionsStep({ state: { draft, issues, change, changeQuestion }, opened, isSeen, onGo, children }: QuestionsStepProps) {
  const t = useTranslations('admin.questions');
  const root = useRef<HTMLDivElement>(null);
  const refocus = useRefocus(root);
  const hasRoom = useHasRoomForPreview(root);
  const unlessUploading = useUnlessUploading();
  const { questions } = draft;
  const { place } = opened;
  const unfolded = questions[place];
  const issuesOf = (at: number) => issues.filter(({ step, question }) => step === 'questions' && question === at + 1);

  /** Unfolds a question of a changed list, and focuses its title. */
  const unfold = (next: QuestionDraft[], at: number, said?: string): void =>
    unlessUploading(() => {
      refocus(next[at] ? `${next[at].key}-title` : 'add-question');
      if (said) announce(said);
      if (next !== questions) change({ questions: next });
      opened.open(at);
    });
  const duplicate = (question: QuestionDraft): void =>
    unfold([...questions.slice(0, place + 1), copyOf(question), ...questions.slice(place + 1)], place + 1, t('questionCopiedSaid', { number: place + 2 }));
  const remove = (): void =>
    unfold(questions.filter((_, other) => other !== place), Math.min(place, questions.length - 2), t('questionRemovedSaid', { number: place + 1 }));
  const move = (question: QuestionDraft, to: number, button: string): void => {
    if (to < 0 || to >= questions.length) return;
    refocus(`${question.key}-${button}`);
    announce(t('questionMovedSaid', { number: to + 1 }));
    change({ questions: moved(questions, place, to) });
    opened.open(to);
  };

  return (
    <div className="question-columns" ref={root}>
      <div className="stack-tight">
        {questions.map((question, at) =>
          at === place ? (
            <QuestionCard
              key={question.key}
              question={question}
              place={place}
              count={questions.length}
              issues={issuesOf(place).filter((issue) => isSeen || issue.code.startsWith('long') || isSecrecyLimit(issue))}
              wanted={opened.wanted}
              preview={!hasRoom && <PreviewButton draft={draft} place={place} />}
              onUpdate={(changes) => changeQuestion(question.key, changes)}
              onAudience={onGo && (() => onGo('voters', contestField(place, 'audience')))}
              onMove={(to, button) => move(question, to, button)}
              onRemove={remove}
            >
              <RankingNote secrecy={draft.secrecy} questions={[question]} />
              <SecrecyLimits issues={issuesOf(place)} change={change} />
              {children}
            </QuestionCard>
          ) : (
            <QuestionLine
              key={question.key}
              question={question}
              number={at + 1}
              isWrong={issuesOf(at).length > 0}
              onOpen={() => {
                const field = issuesOf(at).find((issue) => issue.field)?.field;
                if (field) unlessUploading(() => opened.show(field));
                else unfold(questions, at);
              }}
            />
          ),
        )}
        <SecrecyLimits issues={issues.filter((issue) => issue.question === undefined)} change={change} />
        <div className="row">
          <Button
            data-focus="add-question"
            aria-disabled={questions.length >= MAX_CONTESTS}
            onClick={() => unfold([...questions, newQuestion()], questions.length)}
          >
            {t('addQuestion')}
          </Button>
          {unfolded && questions.length < MAX_CONTESTS && (
            <Button variant="quiet" onClick={() => duplicate(unfolded)}>
              {t('duplicate', { number: place + 1 })}
            </Button>
          )}
        </div>
      </div>
      {hasRoom && <Preview draft={draft} place={place} />}
    </div>
  );
}

interface QuestionLineProps {
  question: QuestionDraft;
  number: number;
  isWrong: boolean;
  onOpen: () => void;
}

/** A folded question. */
function QuestionLine({ question, number, isWrong, onOpen }: QuestionLineProps) {
  const t = useTranslations('admin.questions');
  const titleOf = useMethodTitle(TITLES);
  const { kind } = question;
  const contest = contestOf(question);
  const noun = nounOf(contest, kind);
  const words = useNoun(noun);
  const what = contest.seats > 1 ? t('seatCount', { count: contest.seats }) : kind ? t(`kinds.${kind}.name`) : titleOf(countedBy(question));
  return (
    <button type="button" className="question-line" onClick={onOpen}>
      <span className="visually-hidden">{t('unfold', { number })}</span>{' '}
      <strong>
        <span aria-hidden="true">{number}. </span>
        {contest.title || t('untitled')}
      </strong>{' '}
      {isWrong ? (
        <span className="field-error small">
          <Icon name="warning" /> {t('incomplete')}
        </span>
      ) : (
        <span className="muted small">{noun === 'answer' ? what : `${what} · ${words('count', { count: contest.options.length })}`}</span>
      )}
    </button>
  );
}
