import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useAccount } from '../../session';
import { ButtonLink } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { readJournal } from './station';

/** On an election's page and on the receipt: leads back to a ballot that the voter has left before it was recorded. */
export function Unsettled({ id, children }: { id: string; children?: ReactNode }): ReactNode {
  const t = useTranslations();
  const account = useAccount();
  const [note] = account ? readJournal(`${account.id}.${id}`) : [];
  if (!note) return null;
  if (note.problem.code === 'receipt_invalid') {
    return (
      <Notice tone="danger" title={t('cast.unprovenTitle')}>
        <ButtonLink to={`/app/elections/${id}/vote`}>{t('cast.checkAgain')}</ButtonLink>
      </Notice>
    );
  }
  const isOpen = note.at === 'untraced';
  return (
    <Notice tone={isOpen ? 'warning' : 'danger'} title={t(isOpen ? 'cast.unknownTitle' : 'cast.refusedTitle')}>
      {children}
      <ButtonLink to={`/app/elections/${id}/vote`}>{t(isOpen ? 'cast.checkAgain' : 'vote.continue')}</ButtonLink>
    </Notice>
  );
}
