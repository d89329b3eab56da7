import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';

/** The public note that an election's personal data is erased. */
export default function ErasedNote({ at }: { at: string }): ReactElement {
  const t = useTranslations('erased');
  return <p className="muted">{t('note', { at: formatDateTime(at, useRegion()) })}</p>;
}
