import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import type { DraftState } from '../useDraft';

/** Warns that announcing a replacement stops an election that is still running. */
export function CancelsEarlier({ state: { saved } }: { state: DraftState }): ReactNode {
  const t = useTranslations('admin.check');
  return saved?.replaces?.notes.includes('still-running') && <Notice tone="warning">{t('cancelsEarlier')}</Notice>;
}
