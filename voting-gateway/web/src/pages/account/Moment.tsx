import { useTranslations } from 'use-intl';
import { TimeText } from '../../ui/TimeText';

/** A time, and what happened then. */
export function Moment({ of, iso }: { of: 'added' | 'used' | 'begun' | 'ends'; iso: string | undefined }) {
  const t = useTranslations('security.moments');
  return iso === undefined ? t('unused') : t.rich(of, { time: () => <TimeText iso={iso} /> });
}
