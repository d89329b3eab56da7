import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { ContestField } from '../../vote/ContestField';
import { EMPTY } from '../../vote/selection';
import { contestOf } from '../draft';
import type { QuestionDraft } from '../model';

/** An interactive preview of a question on the ballot. */
export function Preview({ question }: { question: QuestionDraft }) {
  const t = useTranslations('admin.questions');
  const id = useId();
  const contest = contestOf(question);
  const shape = `${contest.method} ${contest.max} ${contest.max_score} ${contest.options.length}`;
  return (
    <section className="preview" aria-labelledby={id}>
      <h3 id={id} className="field-legend">
        {t('preview')}
      </h3>
      {contest.options.length === 0 ? (
        <p className="muted small">{t('previewEmpty')}</p>
      ) : (
        <>
          <p className="muted small">{t('previewHint')}</p>
          {/* The key resets the trial choices when the ballot's shape changes. */}
          <TrialBallot key={shape} contest={{ ...contest, title: contest.title || t('previewTitle') }} />
        </>
      )}
    </section>
  );
}

function TrialBallot({ contest }: { contest: ReturnType<typeof contestOf> }) {
  const [draft, setDraft] = useState(EMPTY);
  return (
    <>
      <h4 className="contest-title">{contest.title}</h4>
      <ContestField contest={contest} draft={draft} issue={null} onChange={setDraft} />
    </>
  );
}
