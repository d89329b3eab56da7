/** What starting a quick vote would do with its voters, or why it cannot. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { Notice } from '../../../ui/Notice';
import { AdminProblem } from '../AdminProblem';
import { Translated } from '../Differences';
import { FindingText } from '../list/Findings';
import { ProblemText } from '../list/ProblemText';
import type { Finding } from '../list/upload';
import { RevealingWeights } from '../WeightsWarning';
import type { Preview } from './service';

/** The most invalid lines that are listed. */
const LISTED_MAX = 10;

export function Outlook({ preview }: { preview: Preview }): ReactNode {
  const t = useTranslations('desk.poll');
  const { voters, by_mail: mailed, findings = [] } = preview;
  if (preview.needs_trustees) {
    return (
      <Notice tone="warning" title={t('trustees')}>
        <p>{t('trusteesBody')}</p>
      </Notice>
    );
  }
  return (
    <>
      <p>{t(mailed === 0 ? 'byHand' : mailed === voters ? 'byMail' : 'byBoth', { voters, mailed, rest: voters - mailed })}</p>
      {preview.is_too_small && (
        <Notice tone="warning" title={t('few')}>
          <p>{t('fewBody', { voters })}</p>
        </Notice>
      )}
      {preview.weights_may_reveal && <RevealingWeights />}
      {findings.length > 0 && (
        <Notice title={t('notes')}>
          <Notes findings={findings} />
        </Notice>
      )}
    </>
  );
}

/** The gateway's English is written for a terminal: in lower case, with backticks, and without a full stop. */
function asSentence(detail: string): string {
  const quoted = detail.replace(/`([^`]*)`/g, '“$1”');
  return quoted.replace(/^\p{Ll}/u, (first) => first.toUpperCase()).replace(/[^.]$/, '$&.');
}

export function VotersProblem({ error, onRetry }: { error: unknown; onRetry: () => void }): ReactNode {
  const t = useTranslations('desk.poll');
  const { code, lines, detail, translations } = problemFrom(error);
  if (code === 'roll_below_min_ballots') return <Notice tone="danger" title={t('tooFewForPartner')} />;
  if (code !== 'invalid_voters' && lines.length === 0) return <AdminProblem error={error} onRetry={onRetry} />;
  return (
    <Notice tone="danger" title={t('invalid')}>
      {/* A refusal of the whole list brings its own advice. */}
      <p>{lines.length > 0 ? t('invalidBody') : <Translated message={asSentence(detail)} translations={translations} />}</p>
      {lines.slice(0, LISTED_MAX).map((problem) => (
        <p key={`${problem.line} ${problem.message}`}>
          {t('line', { line: problem.line })} <ProblemText problem={problem} />
        </p>
      ))}
    </Notice>
  );
}

function Notes({ findings }: { findings: Finding[] }): ReactNode {
  const because = useTranslations('admin.import.leftOutBecause');
  const distinct = new Map(findings.map((finding) => [finding.message, finding]));
  return [...distinct.values()].map((finding) => (
    <p key={finding.message}>
      <FindingText
        finding={finding.code === 'line_left_out' ? { ...finding, other: because(finding.other as 'total') } : finding}
      />
    </p>
  ));
}
