import { useInfiniteQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { ProblemNotice } from '../../ui/problems';
import { Skeleton } from '../../ui/Skeleton';
import { Table } from '../../ui/Table';
import { TimeText } from '../../ui/TimeText';
import { Outcome, type Sending } from './outcome';
import { type Delivery, deliveriesQuery } from './service';

/** What was sent to a webhook, the newest first. Events have the names that the receiver's programmer knows. */
export function Deliveries({ id, sending }: { id: string; sending: Sending }): ReactNode {
  const t = useTranslations('webhooks.deliveries');
  const query = useInfiniteQuery(deliveriesQuery(id));
  if (!query.data) return query.error ? <ProblemNotice error={query.error} /> : <Skeleton />;
  const deliveries = query.data.pages.flatMap((page) => page.deliveries);
  if (deliveries.length === 0) return <p className="muted">{t('none')}</p>;
  const rows = deliveries.map((delivery) => {
    const { number, payload, title } = delivery;
    const cells = [
      <div key="event">
        <EventName name={payload.type} />
        {title && <p>{title}</p>}
        <p className="small muted">
          <TimeText iso={payload.timestamp} />
        </p>
      </div>,
      <div key="state">
        <State delivery={delivery} />
        <Button aria-label={t('againOf', { number })} busy={sending.isPending} onClick={() => sending.mutate(number)}>
          {t('again')}
        </Button>
      </div>,
    ];
    return { key: number, cells };
  });
  return (
    <>
      <Table label={t('title')} columns={[t('event'), t('state')]} rows={rows} />
      {query.hasNextPage && (
        <div className="row">
          <Button busy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
            {t('older')}
          </Button>
        </div>
      )}
    </>
  );
}

/** It may break after its dot, so that the table fits a phone. */
function EventName({ name }: { name: string }): ReactNode {
  const end = name.indexOf('.') + 1;
  return (
    <code>
      {name.slice(0, end)}
      <wbr />
      {name.slice(end)}
    </code>
  );
}

function State({ delivery: { state, attempts, last_attempt: last, next_attempt_at: next } }: { delivery: Delivery }): ReactNode {
  const t = useTranslations('webhooks.deliveries');
  const waiting = next ? t.rich('next', { time: () => <TimeText iso={next} /> }) : t('behind');
  return (
    <div>
      <p>{state === 'waiting' ? waiting : t(state, { attempts })}</p>
      {last && (
        <p className="small muted">
          <Outcome attempt={last} />
        </p>
      )}
    </div>
  );
}
