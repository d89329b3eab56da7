/** The printable receipt, styled like the stub of a ballot paper. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election, Receipt } from 'voting-sdk/api/types';
import { Link } from 'wouter';
import { BASE, HOME } from '../../basePath';
import { verifiedQuery } from '../../services/verifyReceipt';
import { BallotCode } from '../../ui/BallotCode';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Details } from '../../ui/Details';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';
import { BothZones, TimeText } from '../../ui/TimeText';
import { Secrecy } from '../elections/Secrecy';
import { Operators } from './Operators';
import { QrCode } from './QrCode';
import { saveReceipt } from './saveReceipt';

interface StubProps {
  receipt: Receipt;
  election: Election | undefined;
  /** A partner's confirmation. It stands on the stub, and the page then does not explain the secrecy again. */
  confirmation?: ReactNode;
}

export function Stub({ receipt, election, confirmation }: StubProps) {
  const t = useTranslations('receipt');
  const verified = useQuery(verifiedQuery(receipt));
  const [isOpened, setOpened] = useState(false);
  const check = verified.data?.check;
  const holds = check?.verdict === 'recorded';
  const address = `${HOME}/app/check?ballot=${receipt.code}`;
  const title = election?.title ?? '';
  const keep = t(election?.sealing ? 'keepSealed' : 'keepOpen');
  return (
    <div className="stack">
      <article className="stub" aria-label={t('stub')}>
        <div className="stack">
          <p className="stub-title">{title}</p>
          <div className="stack-tight">
            <p className="code-label">{t('code')}</p>
            <BallotCode code={receipt.code} />
          </div>
          <p>
            {t('recordedAt')} <TimeText iso={receipt.recorded_at} />
          </p>
          {holds && <p className="stub-verified small">{t('verified')}</p>}
          {confirmation}
        </div>
        <QrCode text={address} label={t('qr')} />
      </article>
      {verified.error && <ProblemNotice error={verified.error} onRetry={() => void verified.refetch()} />}
      {check && !holds && (
        <Notice tone="danger" title={t('invalid')}>
          <p className="small">{check.reason}</p>
        </Notice>
      )}
      {election && (election.sealing && !confirmation ? <Secrecy election={election} before={keep} /> : <p>{keep}</p>)}
      <div className="row no-print">
        <Button onClick={() => print()}>{t('print')}</Button>
        {'share' in navigator ? (
          // The promise rejects when the user cancels sharing, which is not an error.
          <Button
            onClick={() => void navigator.share({ title, text: `${title}: ${receipt.code}`, url: address }).catch(() => undefined)}
          >
            {t('share')}
          </Button>
        ) : (
          <CopyButton text={receipt.code} label={t('copy')} />
        )}
      </div>
      <div className="no-print">
        <Details onOpen={() => setOpened(true)}>
          <dl className="facts">
            <dt>{t('recordedAt')}</dt>
            <dd>
              <BothZones iso={receipt.recorded_at} />
            </dd>
            <dt>{t('place')}</dt>
            <dd>{t('placeValue', { height: receipt.height, index: receipt.index })}</dd>
            {check && (
              <>
                <dt>{t('signedBy')}</dt>
                <dd>
                  {t('signers', { count: check.signers.length, all: check.authorities.length })}: {check.signers.join(', ')}
                </dd>
              </>
            )}
          </dl>
          {check && isOpened && <Operators />}
          <p>
            <Link href={`/app/check?ballot=${receipt.ballot_hash}`}>{t('checkNow')}</Link>
          </p>
          <p>
            <button type="button" className="link-button" onClick={() => saveReceipt(receipt)}>
              {t('download')}
            </button>
          </p>
          <p>
            <a
              href={`${BASE}/board/${receipt.election_id}/proof/${receipt.ballot_hash}`}
              download={`ballot-${receipt.code.slice(0, 9)}.tlog-proof`}
            >
              {t('logProof')}
            </a>{' '}
            {t('logProofHint')}
          </p>
        </Details>
      </div>
    </div>
  );
}
