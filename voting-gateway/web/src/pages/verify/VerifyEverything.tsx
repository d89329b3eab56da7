/** A card that verifies a whole election and shows the findings. */
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/verify.css';
import type { Election } from 'voting-sdk/api/types';
import type { Progress, AuditSummary, CopySummary } from 'voting-sdk/audit/everything';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Failure } from './Failure';
import { Findings } from './Findings';
import { ProgressBar } from './ProgressBar';
import { StatedOutcomes, useOutcomesOf } from './StatedOutcome';
import { type PartnerCopy, Verification } from './verification';

type State =
  | { at: 'idle' }
  | { at: 'running'; progress: Progress | null }
  | { at: 'verified'; verified: AuditSummary | CopySummary; seconds: number }
  | { at: 'failed'; error: unknown };

export default function VerifyEverything({ election, copy }: { election: Election; copy?: PartnerCopy }) {
  const t = useTranslations('verify');
  const [state, setState] = useState<State>({ at: 'idle' });
  const [verification] = useState(() => new Verification());
  const outcome = useRef<HTMLDivElement>(null);
  useEffect(() => () => verification.cancel(), [verification]);
  const outcomes = useOutcomesOf(election, !copy && state.at === 'running');
  const isOver = state.at === 'verified' || state.at === 'failed';
  useEffect(() => {
    if (isOver) outcome.current?.focus();
  }, [isOver]);

  const start = async (): Promise<void> => {
    const began = performance.now();
    setState({ at: 'running', progress: null });
    try {
      const show = (progress: Progress): void => setState({ at: 'running', progress });
      const verified = await (copy ? verification.copy(election, copy, show) : verification.everything(election, show));
      setState({ at: 'verified', verified, seconds: (performance.now() - began) / 1_000 });
    } catch (error) {
      setState({ at: 'failed', error });
    }
  };
  const stop = (): void => {
    verification.cancel();
    setState({ at: 'idle' });
    announce(t('cancelled'));
  };

  return (
    <section className="card stack" aria-labelledby="verify-everything">
      <h2 id="verify-everything" className="h3">
        {t('title')}
      </h2>
      <p>{copy ? t('copy.lead') : t('lead', { sealed: String(election.sealing !== undefined) })}</p>
      {state.at === 'running' ? (
        <>
          <ProgressBar progress={state.progress} />
          <div>
            <Button onClick={stop}>{t('cancel')}</Button>
          </div>
        </>
      ) : (
        <div>
          <Button variant={state.at === 'idle' && !copy ? 'primary' : 'secondary'} onClick={() => void start()}>
            {t(state.at === 'idle' ? 'start' : 'again')}
          </Button>
        </div>
      )}
      {isOver && (
        <div ref={outcome} tabIndex={-1} className="outcome stack">
          {state.at === 'verified' && (
            <StatedOutcomes value={copy?.outcomes ?? outcomes}>
              <Findings election={election} verified={state.verified} seconds={state.seconds} copy={copy} />
            </StatedOutcomes>
          )}
          {state.at === 'failed' && <Failure error={state.error} />}
        </div>
      )}
    </section>
  );
}
