import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';

/** Explains that the listed ballots are encrypted. */
export function BoardNote() {
  const t = useTranslations('sealed');
  return (
    <Notice title={t('title')}>
      <p>{t('board.note')}</p>
    </Notice>
  );
}
