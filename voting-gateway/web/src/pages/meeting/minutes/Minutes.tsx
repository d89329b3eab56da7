/** Offers a meeting's minutes, and lists its decisions. The projector's QR code leads here. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { Link, useParams } from 'wouter';
import { electionQuery } from '../../../services/elections';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { Remarks } from '../../elections/Extras';
import { PartnerNote } from '../../partner';
import type { Meeting } from '../api';
import { useMeeting } from '../useMeeting';
import { Decisions } from './Decisions';
import { Downloads } from './Downloads';

export default function Minutes() {
  const { id = '' } = useParams();
  const t = useTranslations('minutes');
  const { query } = useMeeting(id);
  const election = useQuery(electionQuery(id));
  return (
    <LoadedPage query={query} title={t('loading')}>
      {(meeting) => (
        <LoadedPage query={election} title={t('loading')}>
          {(found) => <Offer meeting={meeting} election={found} />}
        </LoadedPage>
      )}
    </LoadedPage>
  );
}

function Offer({ meeting, election }: { meeting: Meeting; election: Election }) {
  const t = useTranslations('minutes');
  const { id, title, phase } = meeting;
  const isOrganiser = election.managed;
  const back = { to: `/app/${isOrganiser ? 'admin/' : ''}meetings/${id}`, label: t('toMeeting') };
  return (
    <Page title={t('title', { title })} lead={t('ofMeeting')} back={back}>
      {!isOver(phase) && <Notice title={t('draft')} />}
      <Downloads meeting={meeting} isOrganiser={isOrganiser} />
      {(isOrganiser || phase === 'published') && (
        <ul className="stack-tight">
          {isOrganiser && (
            <>
              <li>
                <Link href={`/app/admin/meetings/${id}/secretary`}>{t('secretary')}</Link>
              </li>
              <li>
                <Link href={`/app/meetings/${id}/attendance`}>{t('attendance')}</Link>
              </li>
            </>
          )}
          {phase === 'published' && (
            <li>
              <Link href={`/app/elections/${id}/board`}>{t('verify')}</Link>
            </li>
          )}
        </ul>
      )}
      <PartnerNote election={election} votes={meeting.votes} parts={['sentence', 'alarms', 'objections', 'link']} />
      <Remarks of={meeting} />
      <Decisions meeting={meeting} />
    </Page>
  );
}
