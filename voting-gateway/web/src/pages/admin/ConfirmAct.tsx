/** The confirmation dialog for each act of an organiser. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { partnerOf } from 'voting-sdk/api/partner';
import type { Election } from 'voting-sdk/api/types';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { Field } from '../../ui/Field';
import { formatNumber, localZone } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { GroupRisks } from '../meeting/GroupRisks';
import { partnerQuery } from '../partner/service';
import { areFewBallots, hasTrustees } from '../sealed/sealing';
import { ActionDialog, useRequiredText } from './ActionDialog';
import { Checkbox } from './fields';
import { MomentField } from './MomentField';
import { exactly, utcOf } from './moment';
import { ShortfallNotice, useShortfall } from './Shortfall';
import { cancelElection, closeVoting, deleteDraft, openVoting, prolongVoting, publishResult } from './service';
import { UnansweredWithdrawals } from './UnansweredWithdrawals';

export type Act = 'open' | 'close' | 'certify' | 'publish' | 'prolong' | 'cancel' | 'delete';

const isLater = (end: string | null, { closes_at: closes }: Election): boolean =>
  end !== null && Date.parse(end) > Date.parse(closes);

interface ConfirmActProps {
  act: Act;
  election: Election;
  voted: number;
  onDone: (act: Act, election: Election) => void;
  onFailed: () => void;
  onLeave: () => void;
}

export function ConfirmAct({ act, election, voted, onDone, ...rest }: ConfirmActProps) {
  const t = useTranslations('admin.overview');
  const reason = useRequiredText(t('reasonMissing'));
  const [until, setUntil] = useState(exactly(election.closes_at));
  const { id, roll_size: roll } = election;
  const common = { ...rest, action: t(act), onDone: (answer: Election) => onDone(act, answer) };
  switch (act) {
    case 'open':
      return (
        <ActionDialog {...common} title={t('openTitle')} run={() => openVoting(id)}>
          <p>{t('openBody', { count: roll })}</p>
        </ActionDialog>
      );
    case 'close':
      return <ConfirmClose {...common} election={election} voted={voted} />;
    case 'certify':
      // Closing again completes an interrupted count, and then publishes.
      return (
        <ActionDialog {...common} title={t('publishTitle')} run={() => closeVoting(id, true)}>
          <UnansweredWithdrawals id={id} step={election.phase === 'closed' ? 'counting' : 'late'} />
          <p>{t('publishBody')}</p>
        </ActionDialog>
      );
    case 'publish':
      return (
        <ActionDialog {...common} title={t('publishTitle')} run={() => publishResult(id)}>
          <UnansweredWithdrawals id={id} step="late" />
          {election.discloses && <DisclosureWarning election={election} discloses={election.discloses} />}
          <p>{t('publishBody')}</p>
        </ActionDialog>
      );
    case 'prolong': {
      const end = utcOf(until, localZone());
      return (
        <ActionDialog
          {...common}
          title={t('prolongTitle')}
          run={() => prolongVoting(id, end ?? election.closes_at)}
          isReady={() => isLater(end, election)}
        >
          <p>{t('prolongBody')}</p>
          <MomentField
            label={t('prolongUntil')}
            moment={until}
            zone={localZone()}
            error={isLater(end, election) ? undefined : t('prolongLater')}
            onChange={setUntil}
          />
        </ActionDialog>
      );
    }
    case 'delete':
      return (
        <ActionDialog {...common} title={t('deleteTitle')} run={() => deleteDraft(election)}>
          <p>{t('deleteBody')}</p>
        </ActionDialog>
      );
    case 'cancel':
      return (
        <ActionDialog {...common} title={t('cancelTitle')} run={() => cancelElection(id, reason.text)} isReady={reason.check}>
          <p>{t('cancelBody')}</p>
          <Field {...reason.field} label={t('reason')} hint={t('reasonHint')} required />
        </ActionDialog>
      );
  }
}

type ConfirmCloseProps = Omit<ConfirmActProps, 'act' | 'onDone'> & { action: string; onDone: (election: Election) => void };

function ConfirmClose({ election, voted, ...dialog }: ConfirmCloseProps) {
  const t = useTranslations('admin.overview');
  const region = useRegion();
  const [publishes, setPublishes] = useState(true);
  const { data: reported } = useQuery({ ...partnerQuery(election.id), enabled: partnerOf(election.sealing) !== undefined });
  const shortfall = useShortfall(election, voted);
  const hasResult = shortfall === undefined || shortfall.outcome === 'paper';
  const isRefused = shortfall?.outcome === 'refused';
  const mayTie = election.contests.some((contest) => rulesOf(contest).ties?.includes('person'));
  const instead = voted < election.roll_size && <p>{t(hasFixedDates(election) ? 'closeExtend' : 'closeWait')}</p>;
  return (
    <ActionDialog {...dialog} title={t('closeTitle')} isRefused={isRefused} run={() => closeVoting(election.id, publishes && hasResult)}>
      {!isRefused && <p>{t(election.paper ? 'closeBodyOnline' : 'closeBody', { voted: formatNumber(voted, region), roll: formatNumber(election.roll_size, region) })}</p>}
      {!isRefused && <UnansweredWithdrawals id={election.id} />}
      {shortfall && <ShortfallNotice {...shortfall}>{!isRefused && instead}</ShortfallNotice>}
      {!shortfall && election.sealing && areFewBallots(voted) && (
        <Notice tone="warning">
          <p>{t(election.paper ? 'closeFewOnline' : 'closeFew')}</p>
          {instead}
        </Notice>
      )}
      {!isRefused && election.struck && <p>{t('closeStriking')}</p>}
      {hasResult && election.paper && <p>{t('closePaper')}</p>}
      {!shortfall && hasTrustees(election) && <p>{t('closeSealed')}</p>}
      {hasResult && mayTie && <p>{t('closeTie')}</p>}
      {hasResult && !hasTrustees(election) && (
        <Checkbox
          label={t(election.paper || election.struck || mayTie ? 'closePublishLater' : 'closePublish')}
          checked={publishes}
          onChange={setPublishes}
        />
      )}
      {!publishes && reported?.partner.shows_held_results && (
        <Notice tone="warning" urgent>
          {t('closeShownByPartner')}
        </Notice>
      )}
    </ActionDialog>
  );
}

/** Warns that the result would reveal the choices of individual voters. */
function DisclosureWarning({
  election: { contests, paper },
  discloses,
}: {
  election: Election;
  discloses: NonNullable<Election['discloses']>;
}) {
  const t = useTranslations('admin.overview');
  const { few, alike, weights = [], weights_undecided: undecided = [], groups = [] } = discloses;
  const about = (places: number[], key: 'disclosedAlike' | 'disclosedWeights' | 'disclosedUndecided') =>
    places.map((place) => <p key={place}>{t(key, { title: contests[place]?.title ?? '' })}</p>);
  const isCertain = few !== undefined || alike.length + weights.length > 0 || groups.some(({ cause }) => cause === 'alike');
  return (
    <Notice tone="warning" title={t(isCertain ? 'disclosedTitle' : 'disclosedMaybeTitle')}>
      {few !== undefined && <p>{t(paper ? 'disclosedFewBesidePaper' : 'disclosedFew', { count: few })}</p>}
      {about(alike, 'disclosedAlike')}
      {about(weights, 'disclosedWeights')}
      {about(undecided, 'disclosedUndecided')}
      <GroupRisks groups={groups} contests={contests} />
      <p>{t('disclosedBody')}</p>
    </Notice>
  );
}
