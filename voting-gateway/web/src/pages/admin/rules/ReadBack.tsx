/** The rules in the gateway's plain sentences, and what is wrong with them. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { Notice } from '../../../ui/Notice';
import { AdminProblem } from '../AdminProblem';
import { Translated } from '../Differences';
import { hasRules } from '../draft';
import type { QuestionDraft } from '../model';
import { Objection } from '../Objection';
import { fileOf } from './file';
import { slipsOf } from './slips';
import { contestFor, type LiveReading, useReading } from './useReading';
import { useSlipText } from './useSlipText';

/** The statuses with which the gateway refuses what it was sent. */
const REFUSALS = [400, 422];

export const useReadingOf = (question: QuestionDraft, isNeeded = true): LiveReading =>
  useReading({ document: fileOf(question), contest: contestFor(question) }, isNeeded);

function Flaw({ reason, translations }: { reason: string; translations?: Record<string, string> }): ReactNode {
  const t = useTranslations('ownRules');
  return (
    <Notice tone="warning" title={t('flaw')}>
      <Objection />
      <p>
        <Translated message={reason} translations={translations} />
      </p>
    </Notice>
  );
}

/** Only the gateway knows why it cannot read or save some rules. */
export function RulesProblem({ error, onRetry }: { error: unknown; onRetry?: () => void }): ReactNode {
  const problem = problemFrom(error);
  return REFUSALS.includes(problem.status) && problem.detail ? (
    <Flaw reason={problem.detail} translations={problem.translations} />
  ) : (
    <AdminProblem error={problem} onRetry={onRetry} />
  );
}

interface SentencesProps extends LiveReading {
  /** The part of the reading to show, if not all of it. */
  only?: 'sentences' | 'troubles';
}

export function Sentences({ reading, isCurrent, error, retry, only }: SentencesProps): ReactNode {
  const t = useTranslations('ownRules');
  const hasTroubles = only !== 'sentences';
  const hasSentences = only !== 'troubles';
  return (
    <div className={isCurrent ? 'stack-tight' : 'stack-tight muted'} aria-live="polite" aria-busy={!isCurrent}>
      {error ? (
        hasTroubles && <RulesProblem error={error} onRetry={retry} />
      ) : reading ? (
        <>
          {hasTroubles && reading.problem && <Flaw {...reading.problem} />}
          {hasSentences &&
            [...new Set(reading.sentences)].map((sentence) => (
              <p key={sentence} className="check-words">
                {sentence}
              </p>
            ))}
          {hasTroubles &&
            [...new Set(reading.cautions)].map((caution) => (
              <Notice key={caution} tone="warning">
                <p className="check-words">{caution}</p>
              </Notice>
            ))}
        </>
      ) : (
        hasSentences && <p>{t('reading')}</p>
      )}
    </div>
  );
}

/** Names the slips in a question's controls, in the reader's language. Without any, it reads the rules back. */
function SentencesOrSlips({ question, ...live }: SentencesProps & { question: QuestionDraft }): ReactNode {
  const t = useTranslations('ownRules');
  const textOf = useSlipText();
  const lines = slipsOf(question).map(({ name, number, slip }) =>
    t('slips.at', { control: t(name, { number }), slip: textOf(slip) ?? '' }),
  );
  if (lines.length === 0) return <Sentences {...live} />;
  return (
    <Notice tone="warning" title={t('flaw')}>
      <Objection />
      {[...new Set(lines)].map((line) => (
        <p key={line}>{line}</p>
      ))}
    </Notice>
  );
}

/** Says what is wrong with the rules. While a rule is being changed, its fields name the slips. */
export function Troubles({ question, isEditing }: { question: QuestionDraft; isEditing: boolean }): ReactNode {
  const isNeeded = hasRules(question);
  const live = useReadingOf(question, isNeeded);
  if (!isNeeded || (isEditing && slipsOf(question).length > 0)) return null;
  return <SentencesOrSlips question={question} {...live} only="troubles" />;
}

export default function ReadBack({ question }: { question: QuestionDraft }): ReactNode {
  return <SentencesOrSlips question={question} {...useReadingOf(question)} />;
}
