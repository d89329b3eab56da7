import { useTranslations } from 'use-intl';
import type { Strike } from 'voting-sdk/audit/determinations';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';

/** Stops the trustee until they have seen who was taken out of the count, because the fewer remain, the more the totals reveal. */
export function StruckNotice({ strikes, ballots, onAccept }: { strikes: Strike[]; ballots: number; onAccept: () => void }) {
  const t = useTranslations('trustee.decrypt');
  const total = (key: 'voters' | 'ballots'): number => strikes.reduce((sum, strike) => sum + strike[key], 0);
  return (
    <>
      <Notice tone="warning" title={t('struck.title', { voters: total('voters') })} urgent>
        <p>{t('struck.ballots', { struck: total('ballots'), left: ballots })}</p>
        <ul className="stack-tight">
          {[...strikes.entries()].map(([place, strike]) => (
            <li key={place}>{t('struck.reason', { ...strike })}</li>
          ))}
        </ul>
        <p>{t('struck.advice')}</p>
      </Notice>
      <div>
        <Button variant="primary" large onClick={onAccept}>
          {t('next')}
        </Button>
      </div>
    </>
  );
}
