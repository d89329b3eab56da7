/** Says how a confirmed ballot stands until it is recorded, in the same words on every page that casts. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { type CastState, delayOf, type Failure } from 'voting-sdk/vote/cast';
import { BallotCode } from '../../ui/BallotCode';
import { Button, ButtonLink } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { useProblemText } from '../../ui/problems';
import { isOutdated } from './upgrade';

interface OpenNoticeProps {
  state: CastState;
  onCheckAgain: () => void;
  /** Says which ballot it is. */
  children?: ReactNode;
}

/** For a ballot that is under way, or whose receipt proves nothing. */
export function OpenNotice({ state, onCheckAgain, children }: OpenNoticeProps): ReactNode {
  const t = useTranslations();
  const problemText = useProblemText();
  if (state.at === 'unproven') {
    return (
      <Notice tone="danger" title={t('cast.unprovenTitle')}>
        {children}
        <p>{t('cast.unprovenBody')}</p>
        <BallotCode code={state.ballot.code} />
      </Notice>
    );
  }
  const delay = delayOf(state);
  if (delay === undefined) return null;
  if (delay === 'casting') {
    return (
      <Notice title={t('vote.castTitle')}>
        {children}
        <p>{t('cast.wait')}</p>
      </Notice>
    );
  }
  // A pending ballot gets no cause: the page cannot tell whether the gateway waits for the authorities or for its off-site copy.
  const isPending = delay === 'pending';
  return (
    <Notice tone="warning" title={t(`cast.${delay}Title`)}>
      {children}
      <p>{t(isPending ? 'cast.pendingBody' : 'cast.keepOpen')}</p>
      {'problem' in state && state.problem && <p className="small">{problemText(state.problem)}</p>}
      {state.at === 'unknown' && !isPending && (
        <Button variant="primary" busy={state.checking} onClick={onCheckAgain}>
          {t(state.checking ? 'cast.checking' : 'cast.checkAgain')}
        </Button>
      )}
    </Notice>
  );
}

interface FailureNoticeProps {
  failure: Failure;
  title: string | undefined;
  reason: ReactNode;
  onDismiss: () => void;
  /** Says which ballot it is. */
  children?: ReactNode;
}

export function FailureNotice({ failure: { at, problem }, title, reason, onDismiss, children }: FailureNoticeProps): ReactNode {
  const t = useTranslations();
  const isUntraced = at === 'untraced';
  return (
    <Notice tone={isUntraced ? 'warning' : 'danger'} title={isUntraced ? t('cast.unknownTitle') : title}>
      {children}
      {!isUntraced && <p>{reason}</p>}
      <div className="row">
        {isOutdated() ? (
          <Button onClick={() => location.reload()}>{t('fault.reload')}</Button>
        ) : (
          <Button onClick={onDismiss}>{t('common.dismiss')}</Button>
        )}
        {problem.ballotHash && (
          <ButtonLink to={`/app/check?ballot=${problem.ballotHash}`}>
            {t(isUntraced ? 'receipt.toCheck' : 'cast.toCheck')}
          </ButtonLink>
        )}
      </div>
    </Notice>
  );
}
