/** States a question's outcome, and below it what one of its votes gave. It needs the section `result`. */
import type { ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import '../../styles/voteResult.css';
import { inLanguage, type Part, type QuestionOutcome } from './outcome';

/** What stands in the end. Nobody can verify a casting vote, so one is marked as the chair's word. */
export function Summary({ outcome: { summary, rounds } }: { outcome: QuestionOutcome }) {
  const t = useTranslations('result.declared');
  const locale = useLocale();
  return (
    <div role="status">
      <p className="vote-result-sentence">
        <strong>{inLanguage(summary, locale)}</strong>
      </p>
      {rounds.some(({ kind, status }) => kind === 'casting-vote' && status === 'stands') && <p className="muted">{t('mark')}</p>}
    </div>
  );
}

interface VerdictProps {
  part: Part;
  /** Whether the page has stated the outcome further up. */
  isBelowSummary?: boolean;
  /** The verdict of the count by itself. */
  children: ReactNode;
}

export function Verdict({ part: { outcome, round }, isBelowSummary, children }: VerdictProps) {
  const t = useTranslations('result');
  const locale = useLocale();
  const instead = inLanguage(round.summary, locale);
  return (
    <>
      {!isBelowSummary && <Summary outcome={outcome} />}
      {instead === undefined ? (
        <div>
          <span className="muted">{t('sentence.question', { title: t('thisRound') })}</span> {children}
        </div>
      ) : (
        instead !== inLanguage(outcome.summary, locale) && <p>{instead}</p>
      )}
    </>
  );
}
