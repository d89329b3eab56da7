import { type ReactElement, useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import type { VotingLink } from 'voting-sdk/api/types';
import { QrCode } from '../check/QrCode';
import { codePageOf, urlOf } from '../letters/addresses';

/** Long enough to type the code. The next person must not find it on the screen. */
const SHOWN_MS = 180_000;

interface CodeSlipProps {
  election: string;
  link: VotingLink;
  /** Called when the code has been on the screen for long enough. */
  onExpired: () => void;
}

/** One person's access code, for them to scan or to type. */
export function CodeSlip({ election, link, onExpired }: CodeSlipProps): ReactElement {
  const t = useTranslations('admin.slip');
  const url = urlOf(election, link);
  // The page around it renders often, which must not restart the timer.
  const expire = useRef(onExpired);
  expire.current = onExpired;
  useEffect(() => {
    const timer = setTimeout(() => expire.current(), SHOWN_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div className="stack-tight">
      <QrCode text={url} label={t('qr')} style={{ width: 'min(100%, 240px)', height: 'auto' }} />
      <p>{t('how', { address: codePageOf(url) })}</p>
      <strong className="mono" style={{ fontSize: 'min(var(--t28), 5.5vw)' }}>
        {link.code}
      </strong>
      <p className="small">{t('keep')}</p>
    </div>
  );
}
