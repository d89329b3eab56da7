/** A meeting's attendance list. It names people, so it is a sheet apart from the public minutes. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import { useParams } from 'wouter';
import '../../../styles/meetingMinutes.css';
import { Button } from '../../../ui/Button';
import { useRegion } from '../../../ui/hooks';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { ProblemNotice } from '../../../ui/problems';
import { saveFile } from '../../../ui/saveFile';
import { Table } from '../../../ui/Table';
import { useVotes } from '../../../ui/votes';
import { getAttendanceSheet, membersQuery } from '../../admin/meetings/service';
import { useErasedAt } from '../../erasure/service';
import { type Meeting, type MeetingMember, meetingQuery } from '../api';
import { isWeighted } from '../useCounts';
import { SignatureLines } from './SignatureLines';

export default function AttendanceList() {
  const { id = '' } = useParams();
  const t = useTranslations('proceedings.sheet');
  const meeting = useQuery(meetingQuery(id));
  const list = useQuery(membersQuery(id, ''));
  return (
    <LoadedPage query={meeting} title={t('loading')}>
      {(meeting) => (
        <LoadedPage query={list} title={t('loading')}>
          {(members) => <Sheet meeting={meeting} members={members} />}
        </LoadedPage>
      )}
    </LoadedPage>
  );
}

const hasCome = ({ steps }: MeetingMember): boolean => steps.some(({ change }) => change === 'arrive');

function Sheet({ meeting, members }: { meeting: Meeting; members: MeetingMember[] }) {
  const t = useTranslations('proceedings');
  const [withAbsent, setWithAbsent] = useState(false);
  const [withTimes, setWithTimes] = useState(false);
  const { id, title } = meeting;
  const saving = useMutation({
    mutationFn: () => getAttendanceSheet(id, withTimes),
    onSuccess: (file) => saveFile(file, `attendance-${id}.csv`),
  });
  const isErased = useErasedAt(meeting) !== undefined;
  const back = { to: `/app/meetings/${id}/minutes`, label: t('sheet.back') };
  if (isErased) {
    return (
      <Page title={t('sheet.title', { title })} back={back}>
        <p>{t('sheet.erased')}</p>
      </Page>
    );
  }
  const attended = members.filter(hasCome).length;
  const isListed = (member: MeetingMember) => (withTimes ? member.steps.length > 0 : hasCome(member) || !!member.holder);
  const listed = withAbsent ? members : members.filter(isListed);
  const proxies = members.filter(({ holder }) => holder).length;
  return (
    <Page title={t('sheet.title', { title })} lead={t('sheet.lead', { attended, proxies, roll: meeting.roll.voters })} back={back}>
      <div className="row no-print">
        <Button variant="primary" onClick={() => print()}>
          {t('minutes.print')}
        </Button>
        <Button busy={saving.isPending} onClick={() => saving.mutate()}>
          {t('sheet.download')}
        </Button>
        <label className="check">
          <input type="checkbox" checked={withAbsent} onChange={(event) => setWithAbsent(event.target.checked)} />
          {t('sheet.withAbsent')}
        </label>
        <label className="check">
          <input type="checkbox" checked={withTimes} onChange={(event) => setWithTimes(event.target.checked)} />
          {t('sheet.withTimes')}
        </label>
      </div>
      {withTimes && (
        <Notice tone="warning">
          <p>{t('sheet.timesWarning')}</p>
        </Notice>
      )}
      {saving.error && <ProblemNotice error={saving.error} urgent />}
      <div className="stack attendance-list">
        <Members meeting={meeting} members={listed} withTimes={withTimes} />
        {withTimes && <p className="small muted">{t('sheet.legend')}</p>}
      </div>
      <SignatureLines labels={[t('minutes.place'), t('minutes.chair'), t('minutes.secretary')]} />
    </Page>
  );
}

function Members({ meeting, members, withTimes }: { meeting: Meeting; members: MeetingMember[]; withTimes: boolean }) {
  const t = useTranslations('proceedings.sheet');
  const region = useRegion();
  const { votes } = useVotes(Scale.of(meeting));
  // One formatter for all rows, because making one takes far longer than using it.
  const time = new Intl.DateTimeFormat(region, { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
  const record = ({ steps }: MeetingMember): string =>
    steps
      .map(({ change, at, signed }) => `${time.format(new Date(at))}: ${t(`change.${change}`)}${signed ? '' : '*'}`)
      .join('\n') || t('absent');
  const came = new Set(members.filter(hasCome).map(({ label }) => label));
  const summary = ({ label, holder }: MeetingMember): string =>
    t(came.has(label) ? 'present' : holder && came.has(holder.label) ? 'represented' : 'absent');
  const columns = [
    { name: t('name'), cell: ({ name }: MeetingMember) => name },
    { name: t('label'), cell: ({ label }: MeetingMember) => label },
    ...(isWeighted(meeting) ? [{ name: t('weight'), cell: ({ weight }: MeetingMember) => votes(weight) }] : []),
    ...(meeting.proxies ? [{ name: t('holder'), cell: ({ holder }: MeetingMember) => holder?.name || holder?.label }] : []),
    { name: t('steps'), cell: withTimes ? record : summary },
  ];
  const { compare } = new Intl.Collator(region, { numeric: true });
  const sorted = [...members].sort((one, other) => compare(one.name || one.label, other.name || other.label));
  return (
    <Table
      label={t('loading')}
      columns={columns.map(({ name }) => name)}
      rows={sorted.map((member) => ({ key: member.label, cells: columns.map(({ cell }) => cell(member)) }))}
    />
  );
}
