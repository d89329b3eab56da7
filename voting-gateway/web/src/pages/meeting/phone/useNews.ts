import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { announce } from '../../../ui/announcer';
import type { News } from './news';

/** Announces to screen readers how a value differs from the one before it. */
export function useNews<T>(value: T, newsOf: (before: T, now: T) => News[]): void {
  const t = useTranslations('phone.news');
  const before = useRef(value);
  useEffect(() => {
    for (const { what, name } of newsOf(before.current, value)) announce(t(what, { name }));
    before.current = value;
  }, [value, newsOf, t]);
}
