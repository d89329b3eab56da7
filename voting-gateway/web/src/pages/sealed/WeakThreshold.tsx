import { useTranslations } from 'use-intl';
import { hasWeakThreshold } from 'voting-sdk/api/secrecy';
import { Notice } from '../../ui/Notice';

/** Warns if so few trustees are needed that the server's operator could obtain two results. */
export function WeakThreshold({ threshold, trustees }: { threshold: number; trustees: readonly { name: string }[] }) {
  const t = useTranslations('election.secrecy');
  if (!hasWeakThreshold({ sealing: { threshold, trustees } })) return null;
  return (
    <Notice tone="warning">
      <p>{t('weak')}</p>
    </Notice>
  );
}
