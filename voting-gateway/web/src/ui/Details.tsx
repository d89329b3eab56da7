import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';

/** A collapsed section, titled "Technical details" by default. */
export function Details({ title, children }: { title?: string; children: ReactNode }) {
  const t = useTranslations('common');
  return (
    <details className="more">
      <summary>{title ?? t('details')}</summary>
      <div className="stack">{children}</div>
    </details>
  );
}
