/** An election or a meeting's vote, for a helper who only counts its paper ballots. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { Count } from '../../paper/Count';
import { paperQuery } from '../../paper/service';

export interface TellerProps {
  election: Election;
}

export default function Teller({ election }: TellerProps): ReactNode {
  const t = useTranslations();
  const back = election.meeting
    ? { to: `/app/admin/meetings/${election.meeting}`, label: t('admin.meetings.back') }
    : { to: '/app/admin/elections', label: t('nav.elections') };
  return (
    <div className="desk">
      <Page title={election.title} lead={t('paper.teller.onDuty')} back={back}>
        <div className="stack-wide page-narrow">
          {election.paper ? <Figures election={election} /> : <Notice>{t('paper.teller.noPaper')}</Notice>}
        </div>
      </Page>
    </div>
  );
}

function Figures({ election }: TellerProps): ReactNode {
  const t = useTranslations('paper');
  const query = useQuery(paperQuery(election.id));
  return (
    <Loaded query={query}>
      {(status) => {
        const { stage } = status;
        const hasBegun = stage === 'counting' || stage === 'complete';
        const stages = election.meeting ? 'hallStages' : 'stages';
        return (
          <>
            <Notice tone={stage === 'complete' ? 'success' : 'info'}>
              <p role="status">{hasBegun || stage === 'cancelled' ? t(`${stages}.${stage}`) : t('teller.notYet')}</p>
            </Notice>
            {stage === 'counting' && status.both_ways > 0 && status.precedence !== 'paper-wins' && (
              <Notice tone="warning">{t('teller.setAside')}</Notice>
            )}
            {hasBegun && <Count election={election} status={status} />}
          </>
        );
      }}
    </Loaded>
  );
}
