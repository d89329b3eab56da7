/** The applications that are told of every step of an election. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { BASE } from '../../basePath';
import '../../styles/desk.css';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { Change } from '../account/Change';
import { Endpoint } from './Endpoint';
import { type AddedWebhook, addWebhook, webhooksQuery } from './service';

export default function Webhooks(): ReactNode {
  const t = useTranslations('webhooks');
  const query = useQuery(webhooksQuery);
  const [url, setUrl] = useState('');
  const [added, setAdded] = useState<AddedWebhook | null>(null);
  const add = (
    <Change
      title={t('add.title')}
      action={t('add.action')}
      isMain
      onOpen={() => setUrl('')}
      run={() => addWebhook({ url })}
      onDone={setAdded}
    >
      <Field
        label={t('add.url')}
        hint={t(query.data?.allows_private ? 'add.anyHint' : 'add.publicHint')}
        type="url"
        autoComplete="off"
        required
        value={url}
        onChange={(event) => setUrl(event.target.value)}
      />
    </Change>
  );
  return (
    <Page title={t('title')} lead={t('lead')} actions={add}>
      <Loaded query={query}>
        {({ webhooks }) =>
          webhooks.length === 0 ? (
            <p>{t('none')}</p>
          ) : (
            webhooks.map((webhook) => <Endpoint key={webhook.id} webhook={webhook} onSecret={setAdded} />)
          )
        }
      </Loaded>
      <p className="small">
        <a href={`${BASE}/manual/embedding/webhooks.html`} target="_blank" rel="noreferrer" hrefLang="en">
          {t('manual')}
        </a>
      </p>
      <SecretDialog added={added} onClose={() => setAdded(null)} />
    </Page>
  );
}

/** Only its button closes it, because the secret cannot be shown again. */
function SecretDialog({ added, onClose }: { added: AddedWebhook | null; onClose: () => void }): ReactNode {
  const t = useTranslations('webhooks.secret');
  return (
    <Dialog open={added !== null} title={t('title')}>
      <p>{t('body')}</p>
      {added?.is_new === false && <p>{t('overlap')}</p>}
      <code className="secret small">{added?.secret}</code>
      <div className="dialog-actions">
        <CopyButton text={added?.secret ?? ''} label={t('copy')} />
        <Button variant="primary" onClick={onClose}>
          {t('kept')}
        </Button>
      </div>
    </Dialog>
  );
}
