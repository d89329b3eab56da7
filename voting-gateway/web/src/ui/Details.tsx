import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';

/** A collapsed section, titled "Technical details" by default. With `onOpen`, its data can wait until somebody looks. */
export function Details({ title, onOpen, children }: { title?: string; onOpen?: () => void; children: ReactNode }) {
  const t = useTranslations('common');
  return (
    <details className="more" onToggle={onOpen}>
      <summary>{title ?? t('details')}</summary>
      <div className="stack">{children}</div>
    </details>
  );
}
