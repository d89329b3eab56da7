import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { SERVER_REASONS } from 'voting-sdk/api/reasons';
import type { ReasonProps } from '.';

const KEYS = Object.keys(SERVER_REASONS) as (keyof typeof SERVER_REASONS)[];

/** Somebody's own words stay as they are. */
export default function Translated({ of, children }: ReasonProps): ReactNode {
  const t = useTranslations('cancelled');
  const key = KEYS.find((known) => SERVER_REASONS[known] === of);
  return children(key ? t(key) : of);
}
