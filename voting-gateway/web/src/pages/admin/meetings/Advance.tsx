/** The buttons that take a meeting a step further. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { visibilityQuery } from '../../../services/visibility';
import { Button, ButtonLink } from '../../../ui/Button';
import { hasMinutes, type Meeting } from '../../meeting/api';
import { hasAwaited, hasTrustees } from '../../sealed/sealing';
import { AddressWarnings } from '../AddressWarnings';
import { EarlierLabels } from '../steps/EarlierLabels';
import { useAnnouncementCheck } from '../useAnnouncementCheck';
import { EarlyStart } from './EarlyStart';
import { announceMeeting, openMeeting } from './service';
import { Confirm } from './session/Confirm';

/** The one main action of a meeting. */
export function MeetingAction({ meeting, election }: { meeting: Meeting; election: Election }): ReactNode {
  const t = useTranslations('desk.meetings');
  const { id, phase, roll } = meeting;
  const link = (view: string, label: string): ReactNode => (
    <ButtonLink to={`/app/admin/meetings/${id}${view}`} variant="primary">
      {label}
    </ButtonLink>
  );
  if (phase === 'scheduled') return <Advance key="open" meeting={meeting} step="open" />;
  if (phase === 'open') return link('', t('chair'));
  if (!isDraft(phase)) return hasMinutes(meeting) && link('/minutes', t('toMinutes'));
  if (roll.voters === 0) return link('/members', t('addMembers'));
  const sealing = hasTrustees(election) ? election.sealing : undefined;
  if (sealing === undefined || sealing.ceremony === 'done') return <Advance key="announce" meeting={meeting} step="announce" />;
  // The other steps of the trustees need more than a button, so the agenda has them.
  return phase === 'draft' && !hasAwaited(sealing) && <Advance key="ceremony" meeting={meeting} step="ceremony" />;
}

/** Announcing a draft that has trustees begins their ceremony. */
const REQUESTS = { ceremony: announceMeeting, announce: announceMeeting, open: openMeeting };

export function Advance({ meeting, step }: { meeting: Meeting; step: keyof typeof REQUESTS }): ReactNode {
  const { id, phase, roll } = meeting;
  const t = useTranslations('chair.prepare');
  const [isAsking, setIsAsking] = useState(false);
  const visibility = useQuery({ ...visibilityQuery(id), enabled: step === 'announce' }).data;
  const effect =
    step === 'announce' ? visibility && t(visibility.members_only ? 'announce.forMembers' : 'announce.body') : t(`${step}.body`);
  const isNext = step !== 'open' || phase === 'scheduled';
  return (
    <>
      <Button variant={isNext ? 'primary' : 'secondary'} aria-disabled={roll.voters === 0} onClick={() => setIsAsking(true)}>
        {t(`${step}.action`)}
      </Button>
      {isAsking && (
        <Confirm
          id={id}
          title={t(`${step}.ask`)}
          action={t(`${step}.action`)}
          run={() => REQUESTS[step](id)}
          onLeave={() => setIsAsking(false)}
        >
          {step === 'open' && <EarlyStart meeting={meeting} />}
          {isDraft(phase) && <AddressWarnings id={id} />}
          {isDraft(phase) && <LabelsOfEarlierVotes meeting={meeting} />}
          {effect && <p>{effect}</p>}
          {step !== 'ceremony' && isDraft(phase) && <p>{t('rollFixed', { count: roll.voters })}</p>}
        </Confirm>
      )}
    </>
  );
}

function LabelsOfEarlierVotes({ meeting }: { meeting: Meeting }): ReactNode {
  const labels = useAnnouncementCheck(meeting, meeting.roll.voters).data?.earlier_labels ?? [];
  return <EarlierLabels labels={labels} copyAt={`/app/admin/meetings/${meeting.id}/copy`} isMeeting />;
}
