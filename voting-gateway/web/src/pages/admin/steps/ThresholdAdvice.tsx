import { useTranslations } from 'use-intl';
import { hasWeakThreshold, safeThreshold } from 'voting-sdk/api/secrecy';
import { Notice } from '../../../ui/Notice';

/** Tells an organiser what a low threshold allows, and which one is safe. */
export function ThresholdAdvice({ threshold, trustees }: { threshold: number; trustees: readonly { name: string }[] }) {
  const t = useTranslations('admin.trustees');
  if (!hasWeakThreshold({ sealing: { threshold, trustees } })) return null;
  return (
    <Notice tone="warning">
      {threshold === 1 && <p>{t('thresholdAlone')}</p>}
      <p>
        {t('thresholdWeak')} {t('thresholdSafe', { safe: safeThreshold(trustees) })}
      </p>
    </Notice>
  );
}
