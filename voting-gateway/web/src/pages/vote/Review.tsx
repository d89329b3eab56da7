import { useEffect, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import type { Problem } from 'voting-sdk/api/problem';
import { ErrorBoundary } from '../../app/ErrorBoundary';
import { useSession } from '../../session';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';
import { Extra, Remarks } from '../elections/Extras';
import { Secrecy } from '../elections/Secrecy';
import { CastButton } from './CastButton';
import { useIsSeen } from './doubleTap';
import { Paper, type ReviewProps } from './Paper';

interface Props extends ReviewProps {
  /** Overrides the notice shown when the ballot cannot be prepared. */
  problemNotice?: (problem: Problem, onRetry: () => void) => ReactNode;
  children?: ReactNode;
}

/** The review page: the choices and the cast button. */
export function Review({ cast, dispatch, onCast, problemNotice, children, ...paper }: Props) {
  const t = useTranslations();
  const { election, asked, draftOf } = paper;
  const retry = (): void => dispatch({ type: 'review' });
  // A ballot that failed for want of a session is prepared again after signing in.
  const { status } = useSession();
  useEffect(() => {
    if (status === 'signedIn') retry();
  }, [status]);
  const isReady = cast.at === 'prepared';
  const isSeen = useIsSeen(isReady);
  const problem = 'problem' in cast && cast.problem;
  const before = t(election.hasVoted ? 'vote.replaces' : election.revote === 'last-counts' ? 'vote.revote' : 'vote.once');
  const answers = currentContests(election).flatMap((contest, place) => (asked.includes(place) ? { contest, draft: draftOf(place) } : []));
  const original = <Paper {...paper} />;
  return (
    <div className="stack-wide">
      <ErrorBoundary fallback={original}>{election.corrections ? <Extra part="paper" {...paper} /> : original}</ErrorBoundary>
      <Remarks of={election} isLater />
      {!problem ? (
        <div className="stack">
          <Secrecy key={before} election={election} before={before} />
          {election.paper && <Extra part="precedence" paper={election.paper} />}
          <CastButton answers={answers} busy={!isSeen} onCast={onCast}>
            {t(election.sealing && !isReady ? 'enter.busy' : 'vote.castButton')}
          </CastButton>
        </div>
      ) : problem.code === 'outdated' ? (
        <Notice tone="warning" title={t('offline.unloaded')} urgent>
          <Button onClick={() => location.reload()}>{t('fault.reload')}</Button>
        </Notice>
      ) : (
        (problemNotice?.(problem, retry) ?? <ProblemNotice error={problem} onRetry={retry} urgent />)
      )}
      {children}
    </div>
  );
}
