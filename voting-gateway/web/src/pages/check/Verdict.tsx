import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import type { Fate } from 'voting-sdk/vote/fate';
import { Link } from 'wouter';
import type { CheckedReceipt } from '../../services/verifyReceipt';
import { electionQuery } from '../../services/elections';
import { BallotCode } from '../../ui/BallotCode';
import { Button } from '../../ui/Button';
import { Details } from '../../ui/Details';
import { shortHash } from '../../ui/format';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { BothZones, TimeText } from '../../ui/TimeText';
import { useTranslated } from '../elections/useTranslated';
import { FateNotice, isVoid } from './FateNotice';
import { Operators } from './Operators';

interface VerdictProps {
  checked: CheckedReceipt & { fate?: Fate };
  onAgain: () => void;
}

/** Shows the outcome of verifying a receipt. */
export function Verdict({ checked: { check, receipt, knownNetwork, fate }, onAgain }: VerdictProps) {
  const t = useTranslations('check');
  const holds = check.verdict === 'recorded';
  const election = useTranslated(useQuery({ ...electionQuery(check.electionId), enabled: holds }).data);
  const title = !holds ? 'invalidTitle' : isVoid(fate) ? 'voidTitle' : 'listedTitle';
  return (
    <Page title={t(title)} mark={title !== 'listedTitle' ? 'danger' : fate && 'success'} narrow>
      {!holds && <p>{t('invalidBody')}</p>}
      <FateNotice fate={fate} />
      {holds && (
        <dl className="facts">
          {election && (
            <>
              <dt>{t('election')}</dt>
              <dd>{election.title}</dd>
            </>
          )}
          <dt>{t('time')}</dt>
          <dd>
            <TimeText iso={check.time} />
          </dd>
        </dl>
      )}
      {holds && !isVoid(fate) && <p>{t(fate ? 'counts' : 'notAsked')}</p>}
      {fate === 'counts' && election?.paper === 'paper-wins' && election.phase !== 'published' && <p>{t('unlessPaper')}</p>}
      {holds && !knownNetwork && (
        <Notice tone="warning" title={t('otherNetworkTitle')}>
          <p>{t('otherNetworkBody')}</p>
        </Notice>
      )}
      <div>
        <Button onClick={onAgain}>{t('again')}</Button>
      </div>
      <Details>
        {holds ? (
          <>
            <p>{t('how')}</p>
            <BallotCode code={receipt.code} />
            <dl className="facts">
              <dt>{t('time')}</dt>
              <dd>
                <BothZones iso={check.time} />
              </dd>
              <dt>{t('place')}</dt>
              <dd>{t('placeValue', { height: check.height, index: check.index })}</dd>
              <dt>{t('signers')}</dt>
              <dd>
                {t('signersValue', { count: check.signers.length, all: check.authorities.length, quorum: check.quorum })}: {check.signers.join(', ')}
              </dd>
              <dt>{t('genesis')}</dt>
              <dd className="mono small">{shortHash(check.genesis)}</dd>
            </dl>
            <Operators />
            <p>
              <Link href={`/app/elections/${check.electionId}/board`}>{t('toBoard')}</Link>
            </p>
          </>
        ) : (
          <p className="mono small">{check.reason}</p>
        )}
      </Details>
    </Page>
  );
}
