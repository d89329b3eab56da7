import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';

/** Tells a member that a restore has lost their check-in, or another step of theirs. */
export default function LostStep({ step }: { step: 'checkIn' | 'other' }) {
  const t = useTranslations('restore.step');
  return (
    <Notice tone="warning" title={t(`${step}Title`)} urgent>
      <p>{t(step)}</p>
    </Notice>
  );
}
