/** The six words that show both administrators that nobody stands between their servers. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Change } from '../../account/Change';
import '../../../styles/desk.css';
import { confirmPairing, endPairing, type Pairing } from './service';

export function Words({ pairing: { id, name, role, state, words } }: { pairing: Pairing }): ReactNode {
  const t = useTranslations('partners.words');
  const isOwed = state === 'unconfirmed';
  return (
    <>
      <p role="status">{t(isOwed ? 'compare' : 'awaited', { name })}</p>
      <ol className="pairing-words" lang="en" translate="no" aria-label={t('label')}>
        {words.map((word, place) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a word can occur twice.
          <li key={place}>{word}</li>
        ))}
      </ol>
      {isOwed && (
        <div className="row">
          <Change title={t('match')} action={t('confirm')} isMain run={() => confirmPairing(id)}>
            <p>{t('heard', { name })}</p>
            <p>{t(`then.${role}`, { name })}</p>
          </Change>
          <Change title={t('differ')} action={t('reject')} run={() => endPairing(id)}>
            <p>{t('differBody')}</p>
          </Change>
        </div>
      )}
    </>
  );
}
