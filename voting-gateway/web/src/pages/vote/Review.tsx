import { useEffect, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Problem } from 'voting-sdk/api/problem';
import { Button } from '../../ui/Button';
import { ProblemNotice } from '../../ui/problems';
import { Extra, Remarks } from '../elections/Extras';
import { Secrecy } from '../elections/Secrecy';
import { DOUBLE_TAP_MS } from './doubleTap';
import { Paper, useRetryPrepare, type ReviewProps } from './Paper';

interface Props extends ReviewProps {
  /** Overrides the notice shown when the ballot cannot be prepared. */
  problemNotice?: (problem: Problem, onRetry: () => void) => ReactNode;
  children?: ReactNode;
}

/** The review page: the choices and the cast button. */
export function Review({ cast, run, problemNotice, children, ...paper }: Props) {
  const t = useTranslations();
  const { election } = paper;
  useRetryPrepare(cast, run);
  const retry = (): void => run.dispatch({ type: 'review' });
  const once = election.revote !== 'last-counts';
  return (
    <div className="stack-wide">
      {election.corrections ? <Extra part="paper" {...paper} /> : <Paper {...paper} />}
      <Remarks of={election} isLater />
      {cast.at === 'unprepared' ? (
        (problemNotice?.(cast.problem, retry) ?? <ProblemNotice error={cast.problem} onRetry={retry} urgent />)
      ) : (
        <div className="stack">
          <Secrecy election={election} before={t(election.hasVoted ? 'vote.replaces' : once ? 'vote.once' : 'vote.revote')} />
          {election.paper && <Extra part="precedence" paper={election.paper} />}
          <CastButton ready={cast.at === 'prepared'} isSlow={election.sealing !== undefined} onCast={() => run.dispatch({ type: 'confirm' })} />
        </div>
      )}
      {children}
    </div>
  );
}

/** Ignores presses briefly after it becomes ready, so that a double tap cannot cast the ballot. */
function CastButton({ ready, isSlow, onCast }: { ready: boolean; isSlow: boolean; onCast: () => void }) {
  const t = useTranslations();
  const [seen, setSeen] = useState(false);
  useEffect(() => {
    if (!ready) return setSeen(false);
    const timer = setTimeout(() => setSeen(true), DOUBLE_TAP_MS);
    return () => clearTimeout(timer);
  }, [ready]);
  return (
    <div>
      <Button variant="primary" large className="stretch" busy={!seen} onClick={onCast}>
        {t(isSlow && !ready ? 'enter.busy' : 'vote.castButton')}
      </Button>
    </div>
  );
}
