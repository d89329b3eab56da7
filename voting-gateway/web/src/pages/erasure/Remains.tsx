import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import type { Remainder } from './service';

interface RemainsProps {
  remains: Remainder[];
  /** The titles of the elections that still have a member. */
  rolls?: string[];
  /** The places that the server's continuous copy has left. */
  copies?: string[];
  /** The buckets that the copy is or was in. */
  buckets?: string[];
  /** The partner, until it has confirmed its own erasure. */
  partner?: string | undefined;
}

/** Lists what the server could not erase. */
export function Remains({ remains, rolls = [], copies = [], buckets = [], partner }: RemainsProps): ReactElement {
  const t = useTranslations('erasure.remains');
  return (
    <>
      <p>
        <strong>{t('title')}</strong>
      </p>
      {[...new Set(rolls)].map((title) => (
        <p key={title}>{t('roll', { title })}</p>
      ))}
      {remains.map((remainder) => (
        <p key={remainder}>{t(remainder)}</p>
      ))}
      {partner !== undefined && <p>{t('partner', { partner })}</p>}
      {copies.map((place) => (
        <p key={place}>{t('copy', { place })}</p>
      ))}
      {buckets.map((place) => (
        <p key={place}>{t('bucket', { place })}</p>
      ))}
    </>
  );
}
