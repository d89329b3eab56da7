import { type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Details } from '../../../ui/Details';
import type { VoterList } from '../voterList';
import { ChoiceList } from './ChoiceList';
import { Columns, Encoding, Sheets } from './Columns';
import type { Choices } from './choices';
import { Findings } from './Findings';
import { QuestionView } from './QuestionView';
import { isStatusColumn, OF_COLUMNS } from './questions';
import { RowFilter } from './RowFilter';
import { Rows } from './Rows';
import { StatusAnswer } from './Statuses';
import type { Reading } from './upload';
import type { PreviewState } from './useListPreview';

interface ListPreviewProps {
  list: VoterList;
  reading: Reading;
  state: PreviewState<unknown>;
  /** What the import would change. */
  children: ReactNode;
}

/** The next question about a list, or else its summary. The means to read it differently are folded away below. */
export function ListPreview({ list, reading, state, children }: ListPreviewProps): ReactElement {
  const t = useTranslations('admin');
  const top = useRef<HTMLElement>(null);
  const { choices } = list;
  const { onChoices, view, onView } = state;
  // For buttons that vanish once they are pressed.
  const settling =
    <Arguments extends unknown[]>(act: (...given: Arguments) => void) =>
    (...given: Arguments): void => {
      top.current?.focus({ preventScroll: true });
      act(...given);
    };
  const { step, isWaiting, answer, back, reopen } = state.asking;
  const asking = { ...state.asking, answer: settling(answer), reopen: settling(reopen) };
  const settle = settling<[Choices]>(onChoices);
  const question = step?.question;
  // Each step begins at the top of the screen, so that its button is in view. The page stays put for whoever types, or edits rows.
  const place = list.file !== null && step !== undefined && !view.isOpen ? (question?.id ?? 'summary') : undefined;
  useEffect(() => {
    if (place !== undefined) top.current?.scrollIntoView();
  }, [place]);
  const statuses = reading.columns.filter(({ name }) => isStatusColumn(reading, name));
  const asksForColumns = question?.kind === 'list' && OF_COLUMNS.includes(question.id);
  const shared = { reading, choices, onChoices };
  return (
    <section ref={top} tabIndex={-1} className="stack list-preview" aria-label={t('voters.preview')} aria-busy={state.isLoading}>
      {step && (question || back) && (
        <div className="row">
          <span className="muted" aria-live="polite">
            {question ? t('import.step', { number: step.number, of: step.of }) : t('import.summary')}
          </span>
          {back && (
            <button
              type="button"
              className="link-button"
              aria-disabled={isWaiting}
              onClick={isWaiting ? undefined : settling<[]>(back)}
            >
              {t('import.back')}
            </button>
          )}
        </div>
      )}
      {question && (
        <QuestionView key={question.id} question={question} state={{ ...state, asking }} {...shared} onChoices={settle} />
      )}
      {step && !question && (
        <>
          {children}
          {statuses.map(({ name, values }) => (
            <StatusAnswer key={name} column={name} values={values} choices={choices} asking={asking} />
          ))}
          <Findings reading={reading} />
        </>
      )}
      <div>
        <ChoiceList reading={reading} choices={choices} isRemembered={list.isRemembered} onChoices={settle} />
        {reading.columns.length > 0 && !asksForColumns && (
          <Details title={t('import.columns')}>
            <Sheets {...shared} />
            <Encoding {...shared} />
            <Columns {...shared} />
          </Details>
        )}
        {reading.total > 0 && (
          <details
            className="more"
            open={view.isOpen}
            onToggle={({ currentTarget: { open } }) => open !== view.isOpen && onView({ isOpen: open })}
          >
            <summary>{t('import.rows.title')}</summary>
            {view.isOpen && (
              <div className="stack">
                <RowFilter {...shared} />
                <Rows reading={reading} choices={choices} state={state} />
              </div>
            )}
          </details>
        )}
      </div>
    </section>
  );
}
