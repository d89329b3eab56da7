/** The elections that the user runs or helps with. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import type { ElectionListItem } from 'voting-sdk/api/types';
import { useLive } from '../../app/live';
import { electionsQuery } from '../../services/elections';
import { reduceElections, withLive } from '../../services/live';
import { ButtonLink } from '../../ui/Button';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { RelativeTime, TimeText } from '../../ui/TimeText';
import { PhaseChip } from '../elections/PhaseChip';
import { Turnout } from '../elections/Turnout';
import { type Listed, Listing } from './Listing';

export default function ElectionList(): ReactNode {
  const t = useTranslations();
  const query = useQuery(electionsQuery);
  const live = useLive('elections', reduceElections);
  return (
    <Page
      title={t('nav.elections')}
      actions={
        <>
          <ButtonLink to="/app/admin/poll">{t('desk.poll.title')}</ButtonLink>
          <ButtonLink to="/app/admin/new" variant="primary">
            {t('admin.list.new')}
          </ButtonLink>
        </>
      }
    >
      <Loaded query={query}>
        {(list) => (
          <Listing
            kind="elections"
            all={withLive(list, live.data)
              .filter(({ managed, duty }) => managed || duty)
              .map(listed)}
          />
        )}
      </Loaded>
    </Page>
  );
}

function listed(election: ElectionListItem): Listed {
  const { id, title, phase } = election;
  return {
    id,
    title,
    phase,
    to: `/app/admin/${id}`,
    chip: <PhaseChip phase={phase} />,
    note: !isDraft(phase) && hasFixedDates(election) && <RelevantDate election={election} />,
    end: !isDraft(phase) && <Turnout phase={phase} voted={election.voted} roll={election.roll_size} />,
  };
}

function RelevantDate({ election }: { election: ElectionListItem }): ReactNode {
  const t = useTranslations('admin.list');
  if (isOver(election.phase)) {
    return (
      <>
        {t('ended')} <TimeText iso={election.end_date} />
      </>
    );
  }
  const iso = election.phase === 'scheduled' ? election.start_date : election.end_date;
  return (
    <>
      {t(election.phase === 'scheduled' ? 'opens' : 'closes')} <TimeText iso={iso} /> (<RelativeTime iso={iso} />)
    </>
  );
}
