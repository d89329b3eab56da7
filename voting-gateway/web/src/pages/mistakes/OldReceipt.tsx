import { useTranslations } from 'use-intl';
import { ButtonLink } from '../../ui/Button';
import { Page } from '../../ui/Page';
import { GoneElection } from '../elections/Restores';

/** The receipt of an election that the user cannot see. The server does not tell them whether it exists, or what became of it. */
export default function OldReceipt({ id }: { id: string }) {
  const t = useTranslations('mistakes.oldReceipt');
  return (
    <Page title={t('title')} lead={t('lead')} narrow>
      <GoneElection id={id} />
      <p>{t('body')}</p>
      <div>
        <ButtonLink to="/vote" variant="primary">
          {t('enter')}
        </ButtonLink>
      </div>
    </Page>
  );
}
