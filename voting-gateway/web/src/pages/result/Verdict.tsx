/** States a question's outcome, and below it what one of its votes gave. It needs the section `result`. */
import type { ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { Link } from 'wouter';
import '../../styles/voteResult.css';
import { inLanguage } from '../../i18n/inLanguage';
import type { Account } from './account';
import { useBareReason } from './Decision';
import { isBallot, isPartial, neighboursOf, type Part, type QuestionOutcome } from './outcome';

/** What stands in the end. Nobody can verify a casting vote or a show of hands, so those are marked as the chair's word. */
export function Summary({ outcome: { summary, rounds } }: { outcome: QuestionOutcome }): ReactNode {
  const t = useTranslations('result.declared');
  const locale = useLocale();
  const declared = rounds.find((round) => !isBallot(round) && round.status === 'stands');
  const isAfterTie = declared?.kind === 'casting-vote' && rounds.some((round) => isBallot(round) && round.vote === declared.vote);
  return (
    <div role="status">
      <p className="vote-result-sentence">
        <strong>{inLanguage(summary, locale)}</strong>
      </p>
      {declared && <p className="muted">{t(isAfterTie ? 'markAfterTie' : 'mark')}</p>}
    </div>
  );
}

interface VerdictProps {
  part: Part;
  /** The round's figures, unless they are held back. */
  account?: Account;
  /** Whether the page has stated the outcome further up. */
  isBelowSummary?: boolean;
  /** The verdict of the count by itself. */
  children: ReactNode;
}

export function Verdict(props: VerdictProps): ReactNode {
  const { part, isBelowSummary, children } = props;
  if (isBelowSummary) return <ThisRound {...props} />;
  if (isPartial(part)) {
    return (
      <>
        <Summary outcome={part.outcome} />
        <ThisRound {...props} />
      </>
    );
  }
  if (part.outcome.winners.length > 0) return <Summary outcome={part.outcome} />;
  // The count's own verdict says the same as the summary, and adds a motion's figures.
  return (
    <div className="vote-result-sentence" role="status">
      {children}
    </div>
  );
}

function ThisRound({ part: { outcome, round }, account, children }: VerdictProps): ReactNode {
  const t = useTranslations('result');
  const locale = useLocale();
  const reason = useBareReason(account);
  const instead = inLanguage(round.summary, locale);
  if (instead === undefined) {
    return (
      <div>
        <div className="muted">{t('thisRound')}</div>
        {reason ?? children}
      </div>
    );
  }
  return instead !== inLanguage(outcome.summary, locale) && <p>{instead}</p>;
}

/** Links to the results of the votes before and after this one. */
export function OtherRounds({ part }: { part: Part }): ReactNode {
  const t = useTranslations('result.otherRounds');
  const { previous, next } = neighboursOf(part);
  return (
    <>
      {next && (
        <p>
          <Link href={`/app/elections/${next.vote}/result`}>{t(next.kind === 'run-off' ? 'runOff' : 'repeat')}</Link>
        </p>
      )}
      {previous && (
        <p>
          <Link href={`/app/elections/${previous.vote}/result`}>{t('previous')}</Link>
        </p>
      )}
    </>
  );
}
