import { useTranslations } from 'use-intl';
import type { ProxyRules } from '../meeting/api';

/** The caps on proxies, in words. */
export function ProxyLimits({ rules: { most_held: count, most_percent: percent, either = false } }: { rules: ProxyRules }) {
  const t = useTranslations('admin.meetings.rules');
  return percent === undefined ? t('summary', { count }) : t('summaryPercent', { count, percent, either: String(either) });
}
