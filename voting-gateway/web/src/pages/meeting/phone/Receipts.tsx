import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import '../../../styles/receipt.css';
import type { Receipt } from 'voting-sdk/api/types';
import { HOME } from '../../../basePath';
import { verifiedQuery } from '../../../services/verifyReceipt';
import { BallotCode } from '../../../ui/BallotCode';
import { Button, ButtonLink } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { TimeText } from '../../../ui/TimeText';
import { QrCode } from '../../check/QrCode';
import { saveReceipt } from '../../check/saveReceipt';
import { isLost, type Loss, useReceipts } from './losses';
import { Fold } from './parts';
import type { Seat } from './seat';

/** The receipts of the ballots that a member cast on this device in one vote, unless the server has lost them. */
export function Receipts({ seat, vote, losses }: { seat: Seat; vote: string; losses: readonly Loss[] }) {
  const t = useTranslations();
  const receipts = useReceipts(seat, [vote]).filter(({ receipt }) => !isLost(losses, receipt));
  if (receipts.length === 0) return null;
  return (
    <div>
      {receipts.map(({ proxy, for: name, receipt }) => (
        <Fold key={proxy} title={name === undefined ? t('phone.receipts.own') : t('phone.receipts.of', { name })}>
          <BallotCode code={receipt.code} />
          <p>
            {t('receipt.recordedAt')} <TimeText iso={receipt.recorded_at} />
          </p>
          {seat.isShared ? <ToTakeAway receipt={receipt} /> : <Kept receipt={receipt} />}
        </Fold>
      ))}
    </div>
  );
}

function Kept({ receipt }: { receipt: Receipt }) {
  const t = useTranslations('receipt');
  const verdict = useQuery(verifiedQuery(receipt)).data?.check.verdict;
  return (
    <>
      {verdict &&
        (verdict === 'recorded' ? (
          <p className="stub-verified small">{t('verified')}</p>
        ) : (
          <Notice tone="danger" title={t('invalid')} />
        ))}
      <div className="row">
        <ButtonLink to={`/app/check?ballot=${receipt.code}`}>{t('checkNow')}</ButtonLink>
        <Button onClick={() => saveReceipt(receipt)}>{t('download')}</Button>
      </div>
    </>
  );
}

/** Offers nothing that would leave a copy on the device. */
function ToTakeAway({ receipt }: { receipt: Receipt }) {
  const t = useTranslations();
  return (
    <>
      <p>{t('phone.receipts.note')}</p>
      <QrCode text={`${HOME}/app/check?ballot=${receipt.code}`} label={t('receipt.qr')} />
    </>
  );
}
