/** The last step of an election or a meeting: erasing its personal data, or putting that on hold. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import type { Election } from 'voting-sdk/api/types';
import { Link } from 'wouter';
import { useAccount } from '../../session';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { ActionDialog } from '../admin/ActionDialog';
import { partnerQuery, tellsMembers } from '../partner/service';
import { Remains } from './Remains';
import { type ErasureStatus, eraseElection, erasureQuery, liftHold, organisersErasureQuery, placeHold } from './service';

/** Within the gateway's 1,000 bytes in any script. */
const MAX_REASON_LENGTH = 300;

type Question = 'erase' | 'hold' | 'lift';

type Subject = Pick<Election, 'id' | 'sealing'>;

export default function ErasureStep({ id, sealing }: Subject): ReactElement {
  const t = useTranslations('erasure');
  const query = useQuery(organisersErasureQuery(id));
  return (
    <section className="card stack" aria-labelledby="erasure">
      <h2 id="erasure" className="h3">
        {t(query.data?.erased_at === undefined ? 'title' : 'done.title')}
      </h2>
      <Loaded query={query} blocks={1}>
        {(status) =>
          status.erased_at === undefined ? (
            <Choices id={id} sealing={sealing} status={status} />
          ) : (
            <Report {...status} at={status.erased_at} />
          )
        }
      </Loaded>
    </section>
  );
}

function Report({
  at,
  report,
  former_copies: copies,
  buckets,
  awaited_partner: partner,
}: ErasureStatus & { at: string }): ReactElement {
  const t = useTranslations('erasure.done');
  const region = useRegion();
  if (report === undefined) return <p role="status">{t('going')}</p>;
  return (
    <div className="stack-tight" role="status">
      <p>{t('summary', { at: formatDateTime(at, region), count: report.voters })}</p>
      <Remains remains={report.remains} copies={copies} buckets={buckets} partner={partner} />
    </div>
  );
}

function Choices({ id, sealing, status: { hold, due_at: due } }: Subject & { status: ErasureStatus }): ReactElement {
  const t = useTranslations('erasure');
  const region = useRegion();
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  const [question, setQuestion] = useState<Question | null>(null);
  return (
    <div className="stack">
      {hold ? (
        <Notice tone="warning" title={t('held.title')}>
          <p>{hold.reason}</p>
          <p>{t('held.by', { name: hold.by, at: formatDateTime(hold.since, region) })}</p>
          {isAdmin && <Button onClick={() => setQuestion('lift')}>{t('lift.action')}</Button>}
        </Notice>
      ) : (
        <>
          <p>{t('lead')}</p>
          {due && <p>{t('due', { at: formatDateTime(due, region) })}</p>}
          <div className="row">
            <Button onClick={() => setQuestion('erase')}>{t('title')}</Button>
            <Button variant="quiet" onClick={() => setQuestion('hold')}>
              {t('hold.start')}
            </Button>
          </div>
        </>
      )}
      {isAdmin && <Link href="/app/retention">{t('retention.title')}</Link>}
      {question && <Ask id={id} sealing={sealing} question={question} onLeave={() => setQuestion(null)} />}
    </div>
  );
}

function Ask({ id, sealing, question, onLeave }: Subject & { question: Question; onLeave: () => void }): ReactElement {
  const t = useTranslations('erasure');
  const queries = useQueryClient();
  const [reason, setReason] = useState('');
  const [wasTried, setWasTried] = useState(false);
  const name = partnerOf(sealing)?.name;
  const { data: guard } = useQuery({ ...partnerQuery(id), enabled: name !== undefined });
  const lacksReason = question === 'hold' && reason.trim() === '';
  const run = { erase: () => eraseElection(id), hold: () => placeHold(id, reason), lift: () => liftHold(id) }[question];
  const done = (status: ErasureStatus): void => {
    queries.setQueryData(erasureQuery(id).queryKey, status);
    queries.removeQueries({ queryKey: ['voters', id] });
    onLeave();
  };
  const isReady = (): boolean => {
    setWasTried(true);
    return !lacksReason;
  };
  return (
    <ActionDialog
      title={t(`${question}.title`)}
      action={t(`${question}.action`)}
      run={run}
      isReady={isReady}
      onDone={done}
      onFailed={() => void queries.invalidateQueries(erasureQuery(id))}
      onLeave={onLeave}
    >
      <p>{t(`${question}.body`)}</p>
      {question === 'erase' && <p>{t('erase.first')}</p>}
      {question === 'erase' && name && guard && tellsMembers(guard.standing) && (
        <p>{t(guard.standing.notices ? 'erase.afterObjections' : 'erase.objections', { name })}</p>
      )}
      {question === 'hold' && (
        <Field
          label={t('hold.reason')}
          hint={t('hold.hint')}
          error={wasTried && lacksReason ? t('hold.missing') : undefined}
          maxLength={MAX_REASON_LENGTH}
          value={reason}
          onChange={({ target }) => setReason(target.value)}
        />
      )}
    </ActionDialog>
  );
}
