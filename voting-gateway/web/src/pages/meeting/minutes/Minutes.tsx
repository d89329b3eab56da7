/** Offers a meeting's minutes, and lists its decisions. The projector's QR code leads here. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { isOver } from 'voting-sdk/api/phases';
import { Link, useParams } from 'wouter';
import { electionQuery } from '../../../services/elections';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { Remarks } from '../../elections/Extras';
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
          {({ managed }) => <Offer meeting={meeting} isOrganiser={managed} />}
        </LoadedPage>
      )}
    </LoadedPage>
  );
}

function Offer({ meeting, isOrganiser }: { meeting: Meeting; isOrganiser: boolean }) {
  const t = useTranslations('minutes');
  const { id, title, phase } = meeting;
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
      <Remarks of={meeting} />
      <Decisions meeting={meeting} />
    </Page>
  );
}
