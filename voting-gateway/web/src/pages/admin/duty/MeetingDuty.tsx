/** A meeting, for a helper with one duty: the door, or the votes whose paper is to be counted. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isOver } from 'voting-sdk/api/phases';
import type { Schemas } from 'voting-sdk/api/types';
import '../meetings/chair.css';
import { ButtonLink } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import type { Meeting } from '../../meeting/api';
import { DoorDesk } from '../meetings/DoorDesk';
import { OnlyDoor } from '../meetings/door/onlyDoor';

export interface MeetingDutyProps {
  meeting: Meeting;
  duty: Schemas['HelperDuty'];
  /** Whether the last request failed, so that `meeting` may be out of date. */
  isLost: boolean;
}

export default function MeetingDuty({ meeting, duty, isLost }: MeetingDutyProps): ReactNode {
  const t = useTranslations();
  return (
    <div className="desk">
      <Page
        title={meeting.title}
        lead={t(duty === 'door' ? 'chair.door.onDuty' : 'paper.teller.onDuty')}
        back={{ to: '/app/admin/meetings', label: t('nav.meetings') }}
      >
        {isLost && (
          <Notice tone="warning" urgent>
            {t('chair.lost')}
          </Notice>
        )}
        {duty === 'door' ? (
          <OnlyDoor.Provider value>
            <DoorDesk meeting={meeting} />
          </OnlyDoor.Provider>
        ) : (
          <Counts meeting={meeting} />
        )}
      </Page>
    </div>
  );
}

function Counts({ meeting }: { meeting: Meeting }): ReactNode {
  const t = useTranslations();
  const waiting = meeting.votes.filter((vote) => vote.waiting_for === 'paper');
  return (
    <div className="stack page-narrow" role="status">
      {waiting.length === 0 && <Notice>{t(isOver(meeting.phase) ? 'chair.door.over' : 'paper.teller.nothing')}</Notice>}
      {waiting.map(({ id, title }) => (
        <div key={id}>
          <ButtonLink to={`/app/admin/${id}/paper`} variant="primary">
            {t('paper.teller.count', { title })}
          </ButtonLink>
        </div>
      ))}
    </div>
  );
}
