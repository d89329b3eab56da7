/** The review page of a sealed election. The voter casts the ballot, or challenges it to test the device. */
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../../styles/receipt.css';
import { currentContests } from 'voting-sdk/api/elections';
import type { Election } from 'voting-sdk/api/types';
import type { Problem } from 'voting-sdk/api/problem';
import type { SignedBallot } from 'voting-sdk/ballot';
import type { MessageKey } from '../../../i18n/messages';
import { BallotCode } from '../../../ui/BallotCode';
import { Button } from '../../../ui/Button';
import { Details } from '../../../ui/Details';
import { Dialog } from '../../../ui/Dialog';
import { Notice } from '../../../ui/Notice';
import { ProblemNotice } from '../../../ui/problems';
import type { CastState, ChallengeOutcome } from 'voting-sdk/vote/cast';
import { Operators } from '../../check/Operators';
import type { ReviewProps } from '../Paper';
import { Review } from '../Review';
import { Held } from './Held';
import { SecondDevice } from './SecondDevice';
import type { CertifiedSealing } from 'voting-sdk/vote/sealed/certified';

interface SealedReviewProps extends ReviewProps {
  certified: CertifiedSealing | null;
}

export default function SealedReview({ certified, ...props }: SealedReviewProps) {
  const { election, cast, dispatch } = props;
  if (cast.at === 'opening' || cast.at === 'tested') {
    return <SealTest election={election} cast={cast} onAgain={() => dispatch({ type: 'again' })} />;
  }
  return (
    <Review {...props} problemNotice={(problem, onRetry) => <SealProblem problem={problem} onRetry={onRetry} />}>
      {cast.at === 'prepared' && <ChallengeOffer ballot={cast.ballot} certified={certified} onTest={() => dispatch({ type: 'test' })} />}
    </Review>
  );
}

/** Codes that mean a harmless failure rather than tampering. */
const HARMLESS_CODES: ReadonlySet<string> = new Set(['seal_no_key', 'seal_failed']);

/** Shows a sealing problem. If it suggests tampering, it warns the voter not to vote here. */
function SealProblem({ problem, onRetry }: { problem: Problem; onRetry: () => void }) {
  const t = useTranslations();
  const key = `sealed.problems.${problem.code}` as MessageKey;
  if (!t.has(key)) return <ProblemNotice error={problem} onRetry={onRetry} urgent />;
  const isUnready = HARMLESS_CODES.has(problem.code);
  return (
    <Notice tone="danger" title={t(isUnready ? 'common.failed' : 'sealed.vote.dont')} urgent>
      <p>{t(isUnready ? 'sealed.vote.unready' : 'sealed.vote.dontBody')}</p>
      <Details>
        <p>{t(key, { detail: problem.detail })}</p>
      </Details>
      <Button onClick={onRetry}>{t('common.retry')}</Button>
    </Notice>
  );
}

interface ChallengeOfferProps {
  ballot: SignedBallot;
  certified: CertifiedSealing | null;
  onTest: () => void;
}

/**
 * Shows the ballot code, which commits this device to the ballot's content. Every voter sees it before choosing whether to
 * challenge: a device that knew the choice earlier could cheat those who do not.
 */
export function ChallengeOffer({ ballot, certified, onTest }: ChallengeOfferProps) {
  const t = useTranslations();
  const [asks, setAsks] = useState(false);
  return (
    <div className="stack">
      <div className="stack-tight">
        <p className="small muted">{t('sealed.vote.code')}</p>
        <BallotCode code={ballot.code} />
      </div>
      <Details>
        {certified && <p>{t('sealed.vote.checked', { signers: certified.signers, all: certified.all })}</p>}
        {certified && <Operators />}
        <p>
          <button type="button" className="link-button" onClick={() => setAsks(true)}>
            {t('sealed.vote.test')}
          </button>
        </p>
      </Details>
      <Dialog
        open={asks}
        title={t('sealed.vote.testTitle')}
        onDismiss={() => setAsks(false)}
        actions={
          <>
            <Button large onClick={() => setAsks(false)}>
              {t('sealed.vote.testNot')}
            </Button>
            <Button large onClick={onTest}>
              {t('sealed.vote.testDo')}
            </Button>
          </>
        }
      >
        <p>{t('sealed.vote.testBody')}</p>
      </Dialog>
    </div>
  );
}

interface SealTestProps {
  election: Election;
  cast: Extract<CastState, { at: 'opening' | 'tested' }>;
  onAgain: () => void;
}

/** Shows the outcome of a challenge. The ballot is void, so its code and choices may appear together. */
export function SealTest({ election, cast, onAgain }: SealTestProps) {
  const t = useTranslations('sealed.vote');
  const box = useRef<HTMLDivElement>(null);
  const isDone = cast.at === 'tested' || cast.problem !== null;
  useEffect(() => {
    if (isDone) box.current?.focus();
  }, [isDone]);
  return (
    <div ref={box} tabIndex={-1} className="outcome stack-wide">
      {cast.at === 'tested' ? (
        <Verdict election={election} tested={cast.tested} />
      ) : cast.problem ? (
        <SealProblem problem={cast.problem} onRetry={onAgain} />
      ) : (
        <Notice title={t('opening')} />
      )}
      {cast.at === 'tested' && cast.tested.holds && (
        <Button variant="primary" large className="stretch" onClick={onAgain}>
          {t('again')}
        </Button>
      )}
      <div className="code-box">
        <p className="code-label">{t('testedCode')}</p>
        <BallotCode code={cast.code} />
      </div>
      {cast.at === 'tested' && cast.tested.test && <SecondDevice election={election} test={cast.tested.test} />}
    </div>
  );
}

function Verdict({ election, tested: { held, holds } }: { election: Election; tested: ChallengeOutcome }) {
  const t = useTranslations('sealed.vote');
  return (
    <>
      <Notice tone={holds ? 'success' : 'danger'} title={t(holds ? 'tested' : 'broken')}>
        <p>{t(holds ? 'testedVoid' : 'brokenBody')}</p>
      </Notice>
      {held && (
        <section className="stack" aria-labelledby="held">
          <h2 id="held" className="h3">
            {t(holds ? 'testedBody' : 'brokenHeld')}
          </h2>
          <Held contests={currentContests(election)} held={held} />
        </section>
      )}
    </>
  );
}
