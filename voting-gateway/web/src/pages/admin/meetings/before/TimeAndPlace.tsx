/** When and where a meeting is held. Once it is announced, a change is made here, and the page says who has been told. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { Button } from '../../../../ui/Button';
import { Notice } from '../../../../ui/Notice';
import { TimeText } from '../../../../ui/TimeText';
import { mailingsQuery } from '../../../mail/service';
import type { Meeting } from '../../../meeting/api';
import { ActionDialog } from '../../ActionDialog';
import { AdminProblem } from '../../AdminProblem';
import { CheckField } from '../../fields';
import { TitledSection } from '../../TitledSection';
import { changeNotice, type NoticeChange } from '../agendaService';
import { MailingStatus } from '../MailingStatus';
import { useRefresh } from '../service';
import { VenueFields, venueOf, venueToApi } from '../VenueFields';

/** A change that was made on this page. */
interface Change {
  /** The number of the last mailing before it. A later one with news tells of it. */
  after: number;
  isTold: boolean;
}

export function TimeAndPlace({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('chair.venue');
  const { id, phase, starts_at: start, place } = meeting;
  const [isAsking, setIsAsking] = useState(false);
  const [change, setChange] = useState<Change>();
  const isAnnounced = phase === 'scheduled';
  if (!isAnnounced && !place) return null;
  return (
    <TitledSection id="venue" title={t('title')}>
      <div className="spread">
        <div>
          <p>{start ? <TimeText iso={start} /> : t('noTime')}</p>
          {place && <p style={{ whiteSpace: 'pre-line' }}>{place}</p>}
        </div>
        {isAnnounced && <Button onClick={() => setIsAsking(true)}>{t('change')}</Button>}
      </div>
      {change && (
        <div role="status">
          <WhoWasTold id={id} change={change} onChange={setChange} />
        </div>
      )}
      {isAsking && <ChangeDialog meeting={meeting} onChange={setChange} onLeave={() => setIsAsking(false)} />}
    </TitledSection>
  );
}

/** Returns a function that changes the notice, and resolves once the page knows of any mailing that this has started. */
function useChangeNotice(id: string): (body: NoticeChange) => Promise<void> {
  const queries = useQueryClient();
  const refresh = useRefresh(id);
  return async (body) => {
    await changeNotice(id, body);
    await Promise.all([refresh(), queries.refetchQueries({ queryKey: mailingsQuery(id).queryKey })]);
  };
}

function ChangeDialog({
  meeting,
  onChange,
  onLeave,
}: {
  meeting: Meeting;
  onChange: (change: Change) => void;
  onLeave: () => void;
}) {
  const t = useTranslations('chair.venue');
  const { id } = meeting;
  const queries = useQueryClient();
  const save = useChangeNotice(id);
  const [first] = useState(meeting);
  const [venue, setVenue] = useState(venueOf(first));
  const [isTold, setIsTold] = useState(true);
  const [isTried, setIsTried] = useState(false);
  const [after, setAfter] = useState<number>();
  const { starts_at: time, place } = venueToApi(venue, first);
  // What was not touched is not sent, so that a colleague's change to it stays.
  const body = { starts_at: time === first.starts_at ? undefined : time, place: place === first.place ? undefined : place };
  const isMissing = time === undefined && (first.starts_at !== undefined || Boolean(venue.start.typed));
  const isPast = body.starts_at !== undefined && Date.parse(body.starts_at) <= Date.now();
  const run = async (): Promise<void> => {
    if (body.starts_at === undefined && body.place === undefined) return;
    const { mailings } = await queries.fetchQuery({ ...mailingsQuery(id), staleTime: 0 });
    // An attempt whose answer was lost may have started the mailing.
    const last = after ?? mailings[0]?.number ?? -1;
    setAfter(last);
    await save({ ...body, tell_members: isTold });
    onChange({ after: last, isTold });
  };
  return (
    <ActionDialog
      title={t('change')}
      action={t('save')}
      run={run}
      isReady={() => {
        setIsTried(true);
        return !isMissing && !isPast;
      }}
      onDone={onLeave}
      onFailed={useRefresh(id)}
      onLeave={onLeave}
    >
      <VenueFields
        value={venue}
        needsTime={first.starts_at !== undefined}
        timeError={isTried && (isMissing || isPast) ? t(isMissing ? 'missing' : 'past') : undefined}
        onChange={setVenue}
      />
      <CheckField label={t('tell')} hint={t('tellHint')} checked={isTold} onChange={setIsTold} />
    </ActionDialog>
  );
}

function WhoWasTold({ id, change, onChange }: { id: string; change: Change; onChange: (change: Change) => void }) {
  const t = useTranslations('chair.venue');
  const { data: mails } = useQuery(mailingsQuery(id));
  const save = useChangeNotice(id);
  const telling = useMutation({
    mutationFn: () => save({ tell_members: true }),
    onSuccess: () => onChange({ ...change, isTold: true }),
  });
  const mailing = mails?.mailings.find(({ news, number }) => news !== undefined && number > change.after);
  const letters = (
    <p>
      {t('letters')} <Link href={`/app/admin/${id}/letters`}>{t('print')}</Link>
    </p>
  );
  if (mailing) return <MailingStatus id={id} mailing={mailing} title={t('saved')} ifMissed={letters} />;
  return (
    <Notice tone="warning" title={t('saved')}>
      <p>{t(!mails?.can_send ? 'noServer' : change.isTold ? 'notMailed' : 'notTold')}</p>
      {letters}
      {mails?.can_send && !change.isTold && (
        <Button busy={telling.isPending} onClick={() => telling.mutate()}>
          {t('tellNow')}
        </Button>
      )}
      {telling.error && <AdminProblem error={telling.error} />}
    </Notice>
  );
}
