/** The progress of each mailing. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Messages } from '../../i18n/messages';
import { Button, ButtonLink } from '../../ui/Button';
import { formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Table } from '../../ui/Table';
import { TimeText } from '../../ui/TimeText';
import { AdminProblem } from '../admin/AdminProblem';
import { officePath } from '../admin/nominations/summary';
import { TitledSection } from '../admin/TitledSection';
import { resend, statusQuery, stop, unsentQuery, type MailedVoter, type Mailing } from './service';

interface MailingListProps {
  id: string;
  mailings: readonly Mailing[];
  /** The mailing of a call for nominations. */
  call: Mailing | undefined;
}

export function MailingList({ id, mailings, call }: MailingListProps) {
  const t = useTranslations('mail.sent');
  return (
    <TitledSection id="sent" title={t('title')}>
      {mailings.map((mailing) => (
        <MailingCard key={mailing.number} id={id} mailing={mailing} />
      ))}
      {call && <MailingCard id={id} mailing={call} isCall />}
    </TitledSection>
  );
}

type State = keyof Messages['mail']['sent']['states'];

function MailingCard({ id, mailing, isCall = false }: { id: string; mailing: Mailing; isCall?: boolean }) {
  const t = useTranslations('mail.sent');
  const region = useRegion();
  const queries = useQueryClient();
  const { counts, number } = mailing;
  const kind = isCall ? 'call' : mailing.tells === 'cancelled' ? mailing.tells : (mailing.news ?? mailing.kind);
  const state = mailing.state as State;
  const options = { onSettled: () => queries.invalidateQueries({ queryKey: ['mailings', id] }) };
  const stopping = useMutation({ mutationFn: () => stop(id, number), ...options });
  const sending = useMutation({ mutationFn: () => resend(id, number), ...options });
  const isGoing = state === 'going' || state === 'planned';
  // The page explains a pause once, above all mailings.
  const { data: status } = useQuery({ ...statusQuery, enabled: state === 'going' });
  const isPaused = state === 'going' && status?.pause !== undefined;
  const figures = [
    ['sent', counts.sent],
    ['waiting', counts.waiting],
    ['refused', counts.refused],
    ['voted', counts.voted],
    ['noAddress', counts.no_address + counts.undeliverable],
  ] as const;
  const missed = counts.voters - counts.sent - counts.voted;
  return (
    <article className="card stack-tight" aria-label={`${t(`kinds.${kind}`)} ${number}`}>
      <h3 className="h3">
        {t(`kinds.${kind}`)} · {t(`states.${isPaused ? 'paused' : state}`)}
      </h3>
      <p className="small muted">
        {mailing.by}, <TimeText iso={mailing.created_at} />
        {mailing.hours_before_end !== undefined && `, ${t('planned', { hours: mailing.hours_before_end })}`}
      </p>
      {state === 'going' && (
        <div className="meter" aria-hidden>
          <span style={{ width: `${(100 * (counts.voters - counts.waiting)) / Math.max(counts.voters, 1)}%` }} />
        </div>
      )}
      <dl className="facts">
        {figures
          .filter(([name, count]) => count > 0 || name === 'sent')
          .map(([name, count]) => [
            <dt key={name}>{t(`counts.${name}`)}</dt>,
            <dd key={`${name}-count`}>{formatNumber(count, region)}</dd>,
          ])}
      </dl>
      {mailing.trouble && !isPaused && (
        <Notice tone="warning" title={isGoing ? t('trouble') : undefined}>
          <p>{mailing.trouble}</p>
        </Notice>
      )}
      {(isGoing ? counts.refused > 0 || mailing.trouble !== undefined : missed > 0) && <MissedVoters id={id} number={number} />}
      <div className="row">
        {isCall ? (
          <ButtonLink to={officePath(id)}>{t('toCall')}</ButtonLink>
        ) : isGoing ? (
          <Button busy={stopping.isPending} onClick={() => stopping.mutate()}>
            {t('stop')}
          </Button>
        ) : (
          <Button busy={sending.isPending} onClick={() => sending.mutate()}>
            {t('again')}
          </Button>
        )}
      </div>
      {!isGoing && !isCall && <p className="small muted">{t('againHint')}</p>}
      {(stopping.error ?? sending.error) && <AdminProblem error={stopping.error ?? sending.error} />}
    </article>
  );
}

/** Lists the voters that a mailing did not reach, with reasons. */
function MissedVoters({ id, number }: { id: string; number: number }) {
  const t = useTranslations('mail.sent');
  const [isOpen, setIsOpen] = useState(false);
  const [after, setAfter] = useState<string>();
  const query = useQuery({ ...unsentQuery(id, number, after), enabled: isOpen });
  return (
    <details className="more" onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>{t('who')}</summary>
      <Loaded query={query}>
        {({ voters, next }) =>
          voters.length === 0 ? (
            <p>{t('everybody')}</p>
          ) : (
            <div className="stack-tight">
              <Table
                label={t('who')}
                columns={(['voter', 'address', 'why'] as const).map((column) => t(`columns.${column}`))}
                rows={voters.map((voter) => ({
                  key: voter.label,
                  cells: [voter.name || voter.label, voter.email, <MissReason key="why" voter={voter} />],
                }))}
              />
              {next && <Button onClick={() => setAfter(next)}>{t('next')}</Button>}
            </div>
          )
        }
      </Loaded>
    </details>
  );
}

type Reason = keyof Messages['mail']['sent']['reasons'];

function MissReason({ voter }: { voter: MailedVoter }) {
  const t = useTranslations('mail.sent.reasons');
  return <>{t(voter.state as Reason, { reason: voter.reason ?? '' })}</>;
}
