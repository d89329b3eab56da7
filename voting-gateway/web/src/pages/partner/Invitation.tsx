/** Where an invitation link leads if somebody opens it. The link is meant for the other server's Partners page. */
import { type ReactNode, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/result.css';
import { useOrganisation } from '../../app/organisation';
import { CopyButton } from '../../ui/CopyButton';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';

export default function Invitation(): ReactNode {
  const t = useTranslations('partners.opened');
  const name = useOrganisation().name || location.host;
  const [link] = useState(() => location.hash.length > 1 && location.href);
  // The secret must stay neither in the tab's history nor in the way back from the sign-in page.
  useEffect(() => history.replaceState(history.state, '', location.pathname), []);
  return (
    <Page title={t('title', { name })} lead={t('lead')} narrow>
      <ol className="numbered stack-tight">
        <li>{t('signIn')}</li>
        <li>{t('paste')}</li>
        <li>{t('compare', { name })}</li>
      </ol>
      {link ? (
        <div>
          <CopyButton text={link} label={t('copy')} />
        </div>
      ) : (
        <Notice>{t('gone')}</Notice>
      )}
      <p className="small muted">{t('unused')}</p>
    </Page>
  );
}
