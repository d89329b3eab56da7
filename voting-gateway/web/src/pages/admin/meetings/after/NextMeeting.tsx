/** Sets up a new draft from an earlier meeting. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { type FormEvent, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft } from 'voting-sdk/api/phases';
import { useLocation } from 'wouter';
import { Button } from '../../../../ui/Button';
import { Field } from '../../../../ui/Field';
import { LoadedPage } from '../../../../ui/Loaded';
import { Notice } from '../../../../ui/Notice';
import { Page } from '../../../../ui/Page';
import { useErasedAt } from '../../../erasure/service';
import { type Meeting, meetingQuery } from '../../../meeting/api';
import { AdminProblem } from '../../AdminProblem';
import { keepNotes } from '../before/CopyNotes';
import { useCreation } from '../useCreation';
import { VenueFields, venueOf, venueToApi } from '../VenueFields';
import { copyMeeting, type MeetingCopy } from './service';

export function NextMeeting({ id }: { id: string }) {
  const t = useTranslations('chair.copy');
  return (
    <LoadedPage query={useQuery(meetingQuery(id))} title={t('title')}>
      {(earlier) => <Form earlier={earlier} />}
    </LoadedPage>
  );
}

/** Turns `AGM 2026` into `AGM 2027`, and `Season 2025/26` into `Season 2026/27`. */
const aYearLater = (title: string): string =>
  title.replace(/\b20\d\d(?:[/–]\d\d)?\b/g, (years) =>
    years.replace(/\d+/g, (year) => String(Number(year) + 1).padStart(year.length, '0')),
  );

function Form({ earlier }: { earlier: Meeting }) {
  const t = useTranslations('chair');
  const [, navigate] = useLocation();
  // The copy of a draft takes its place, so it is the same year's meeting.
  const [title, setTitle] = useState(isDraft(earlier.phase) ? earlier.title : aYearLater(earlier.title));
  // After a move, `place` is that of the last sitting. The server knows the announced one, and takes it if none is given.
  const hasMoved = earlier.adjournments?.some(({ place }) => place !== undefined);
  const offered = { place: hasMoved ? undefined : earlier.place };
  const [venue, setVenue] = useState(venueOf(offered));
  const isErased = useErasedAt(earlier) !== undefined;
  const copy = useCreation((body: MeetingCopy, key) => copyMeeting(earlier.id, body, key));
  const copying = useMutation({
    mutationFn: copy,
    onSuccess: (copied) => {
      keepNotes(copied);
      navigate(`/app/admin/meetings/${copied.id}`, { replace: true });
    },
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    copying.mutate({ title: title.trim(), ...venueToApi(venue, offered) });
  };
  return (
    <Page title={t('copy.title')} lead={t('copy.lead')} back={{ to: `/app/admin/meetings/${earlier.id}`, label: earlier.title }}>
      <form className="card stack form-wide" onSubmit={submit}>
        {isErased && <Notice>{t('copy.erased')}</Notice>}
        <Field label={t('new.name')} required autoComplete="off" value={title} onChange={({ target }) => setTitle(target.value)} />
        <VenueFields value={venue} onChange={setVenue} placeHint={hasMoved ? t('copy.firstPlace') : undefined} />
        {copying.error && <AdminProblem error={copying.error} />}
        <div>
          <Button type="submit" variant="primary" large busy={copying.isPending}>
            {t('copy.create')}
          </Button>
        </div>
      </form>
    </Page>
  );
}
