import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';
import { Change } from '../account/Change';
import { Card } from '../account/layout';
import { Deliveries } from './Deliveries';
import { Outcome, SendResult, useSending } from './outcome';
import { type AddedWebhook, removeWebhook, replaceSecret, type Webhook } from './service';

/** One webhook, with its last outcome and its buttons. */
export function Endpoint({ webhook, onSecret }: { webhook: Webhook; onSecret: (added: AddedWebhook) => void }): ReactNode {
  const t = useTranslations('webhooks');
  const { id, address, state, waiting, last_attempt: last } = webhook;
  const [showsDeliveries, setShowsDeliveries] = useState(false);
  const sending = useSending(id);
  return (
    // Two webhooks can have the same host, and only that is shown.
    <Card title={address} lead={t('facts', { id, waiting })}>
      {state !== 'active' && (
        <Notice tone="warning" title={t(`${state}.title`)}>
          <p>{t(`${state}.text`)}</p>
        </Notice>
      )}
      {last ? (
        <p>
          {t.rich('last', { time: () => <TimeText iso={last.sent_at} /> })} <Outcome attempt={last} />
        </p>
      ) : (
        <p>{t('unused')}</p>
      )}
      <div className="row">
        <Button busy={sending.isPending} onClick={() => sending.mutate('test')}>
          {t('test')}
        </Button>
        <Button aria-expanded={showsDeliveries} onClick={() => setShowsDeliveries(!showsDeliveries)}>
          {t('deliveries.title')}
        </Button>
        <Change title={t('replace.title')} action={t('replace.action')} run={() => replaceSecret(id)} onDone={onSecret}>
          <p>{t('replace.body')}</p>
        </Change>
        <Change
          title={t('remove.title', { address })}
          label={t('remove.action')}
          action={t('remove.action')}
          run={() => removeWebhook(id)}
          done={t('remove.done')}
        >
          <p>{t('remove.body')}</p>
        </Change>
      </div>
      <SendResult sending={sending} />
      {showsDeliveries && <Deliveries id={id} sending={sending} />}
    </Card>
  );
}
