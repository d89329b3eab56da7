/** The meetings that the user runs or helps with. */
import { useQueries, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Schemas } from 'voting-sdk/api/types';
import { electionQuery } from '../../../services/elections';
import { useAccount } from '../../../session';
import { ButtonLink } from '../../../ui/Button';
import { Loaded } from '../../../ui/Loaded';
import { Page } from '../../../ui/Page';
import { ProblemNotice } from '../../../ui/problems';
import { Skeleton } from '../../../ui/Skeleton';
import { TimeText } from '../../../ui/TimeText';
import { Listing } from '../Listing';
import { MeetingChip } from './MeetingChip';
import { meetingsQuery } from './service';

export default function MeetingList(): ReactNode {
  const t = useTranslations();
  const query = useQuery({ ...meetingsQuery, staleTime: 0 });
  return (
    <Page
      title={t('nav.meetings')}
      actions={
        <ButtonLink to="/app/admin/meetings/new" variant="primary">
          {t('desk.meetings.new')}
        </ButtonLink>
      }
    >
      <Loaded query={query}>{(all) => <OwnMeetings all={all} />}</Loaded>
    </Page>
  );
}

/** The list has every announced meeting, and does not say who runs it. Administrators run them all. */
function OwnMeetings({ all }: { all: Schemas['Meeting'][] }): ReactNode {
  const t = useTranslations('admin.meetings');
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  const details = useQueries({ queries: isAdmin ? [] : all.map(({ id }) => electionQuery(id)) });
  const own = all.filter((_, place) => isAdmin || details[place]?.data?.managed || details[place]?.data?.duty);
  if (own.length === 0 && details.some(({ isPending }) => isPending)) return <Skeleton />;
  // A refusal means that the meeting is somebody else's. After any other failure, "No meetings yet" might be untrue.
  const failed = details.filter(({ data, error }) => !data && error && ![403, 404].includes(problemFrom(error).status));
  if (own.length === 0 && failed[0]) {
    return <ProblemNotice error={failed[0].error} onRetry={() => void Promise.all(failed.map(({ refetch }) => refetch()))} />;
  }
  return (
    <Listing
      kind="meetings"
      all={own.map(({ id, title, phase, starts_at: start, place, roll, adjournments }) => ({
        id,
        title,
        phase,
        to: `/app/admin/meetings/${id}`,
        chip: <MeetingChip meeting={{ phase, adjournments }} />,
        note: (
          <>
            {start && <TimeText iso={start} />}
            {start && ' · '}
            {place && `${place.split('\n')[0]} · `}
            {t('members', { count: roll.voters })}
          </>
        ),
      }))}
    />
  );
}
