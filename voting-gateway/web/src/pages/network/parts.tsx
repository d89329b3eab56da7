/** Small components shared within the dashboard. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { formatClock } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import type { Health } from './types';

/** A 24×24 icon per health state, so that states differ in shape as well as colour. */
export const HEALTH_SIGNS: Record<Health, string> = {
  alive: 'M6 12.5l4 4L18 8',
  suspect: 'M12 6v8M12 18v.01',
  down: 'M7 7l10 10M17 7 7 17',
  unknown: 'M9 9.500a3 3 0 1 1 4.500 2.600c-1 .6-1.500 1.200-1.500 2.400M12 18v.01',
};

/** A health badge. `label` overrides its text. */
export function HealthChip({ health, label }: { health: Health; label?: string }) {
  const t = useTranslations('network.health');
  return (
    <span className={`health health-${health}`}>
      <svg viewBox="0 0 24 24" aria-hidden="true" focusable="false">
        <path d={HEALTH_SIGNS[health]} />
      </svg>
      {label ?? t(health)}
    </span>
  );
}

export function Clock({ iso }: { iso: string }) {
  return <time dateTime={iso}>{formatClock(Date.parse(iso), useRegion())}</time>;
}

/** A shortened digest, with the full one as a tooltip. */
export function Digest({ hash }: { hash: string }) {
  return (
    <span className="mono" title={hash}>
      {hash.slice(0, 8)}
    </span>
  );
}

interface CardTableProps {
  caption: string;
  /** The headings of the first columns, of the columns of figures, and of a last one with a digest. */
  texts: string[];
  figures: string[];
  digest?: string;
  children: ReactNode;
}

/** A table that becomes cards on narrow screens. Explicit roles keep it a table for screen readers. */
export function CardTable({ caption, texts, figures, digest, children }: CardTableProps) {
  const heading = (text: string, className?: string) => (
    <th key={text} role="columnheader" scope="col" className={className}>
      {text}
    </th>
  );
  return (
    <table className="table net-table" role="table">
      <caption className="visually-hidden">{caption}</caption>
      <thead role="rowgroup">
        <tr role="row">
          {texts.map((text) => heading(text))}
          {figures.map((text) => heading(text, 'number'))}
          {digest && heading(digest)}
        </tr>
      </thead>
      <tbody role="rowgroup">{children}</tbody>
    </table>
  );
}
