/** Recomputes a test of the seal that an earlier version has put on the ledger, and shows its selections. */
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import '../../styles/verify.css';
import '../../styles/vote.css';
import type { Contest } from 'voting-sdk/api/types';
import type { ChallengedBallot } from 'voting-sdk/audit/challenged';
import type { Progress } from 'voting-sdk/audit/everything';
import { normalizeCode } from 'voting-sdk/ballot/code';
import { BallotCode } from '../../ui/BallotCode';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { NotFound } from '../NotFound';
import { Failure } from './Failure';
import { ProgressBar } from './ProgressBar';
import { SealContents } from './SealContents';
import { Verification } from './verification';

type State =
  { at: 'running'; progress: Progress | null } | { at: 'found'; found: ChallengedBallot } | { at: 'failed'; error: unknown };

export default function PublishedSeal() {
  const { id = '', code: typed = '' } = useParams();
  const t = useTranslations('sealed.check');
  const [tries, setTries] = useState(0);
  const code = normalizeCode(typed);
  if (code === null || !/^[0-9a-f]{32}$/.test(id)) return <NotFound />;
  return (
    <Page title={t('title')} lead={t('lead')} narrow>
      <Outcome key={tries} id={id} code={code} onRetry={() => setTries(tries + 1)} />
    </Page>
  );
}

function Outcome({ id, code, onRetry }: { id: string; code: string; onRetry: () => void }) {
  const t = useTranslations();
  const [state, setState] = useState<State>({ at: 'running', progress: null });
  useEffect(() => {
    const verification = new Verification();
    let isCurrent = true;
    const show = (next: State): void => {
      if (isCurrent) setState(next);
    };
    show({ at: 'running', progress: null });
    verification
      .opened(id, code, (progress) => show({ at: 'running', progress }))
      .then(
        (found) => show({ at: 'found', found }),
        (error: unknown) => show({ at: 'failed', error }),
      );
    return () => {
      isCurrent = false;
      verification.cancel();
    };
  }, [id, code]);
  return (
    <div className="stack-wide">
      <div className="code-box">
        <p className="code-label">{t('sealed.vote.testedCode')}</p>
        <BallotCode code={code} />
      </div>
      {state.at === 'running' && <ProgressBar progress={state.progress} />}
      {state.at === 'failed' && <Failure error={state.error} onRetry={onRetry} />}
      {state.at === 'found' && <ChallengedChoices found={state.found} onRetry={onRetry} />}
    </div>
  );
}

function ChallengedChoices({ found: { held, title, contests }, onRetry }: { found: ChallengedBallot; onRetry: () => void }) {
  const t = useTranslations();
  if (held === 'cast' || held === 'unknown') {
    return (
      <Notice tone="warning" title={t(`sealed.check.${held}Title`)} urgent>
        <p>{t(`sealed.check.${held}`)}</p>
        <Button onClick={onRetry}>{t('common.retry')}</Button>
      </Notice>
    );
  }
  return <SealContents title={title} contests={contests as Contest[]} held={held} />;
}
