import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Draft } from './model';

/** Says who, besides the organisers, sees a result before it is published. A partner's operator always does. */
export function ResultReaders({ results, partner: name }: { results: Draft['results']; partner: string | undefined }): ReactNode {
  const t = useTranslations('admin');
  const others = t(`rules.resultsOf.${results}.name`);
  if (name === undefined) return others;
  return results === 'after-close' ? t('partner.seesAlone', { name }) : t('partner.sees', { others, name });
}
