import { Suspense, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Wording } from '../../elections/Extras';
import { ContestField } from '../../vote/ContestField';
import { EMPTY } from '../../vote/selection';
import { contestOf } from '../draft';
import type { QuestionDraft } from '../model';
import { AudienceWords, hasOwnTerms } from './AudienceWords';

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
          {hasOwnTerms(question) && (
            <div className="muted small">
              <AudienceWords question={question} />
            </div>
          )}
          {/* Parts of a ballot load on demand. The page must not disappear for that while the user types. */}
          <Suspense>
            {/* The key resets the trial choices when the ballot's shape changes. */}
            <TrialBallot key={shape} contest={{ ...contest, title: contest.title || t('previewTitle') }} />
          </Suspense>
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
      <Wording contest={contest} />
      <ContestField contest={contest} draft={draft} issue={null} onChange={setDraft} />
    </>
  );
}
