/** What the chair can do about a secret vote that may show how members voted: before it, and once its figures are held back. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import { getElectionDetails } from '../../../services/elections';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import type { Meeting, MeetingVote, SecrecyWarning } from '../../meeting/api';
import { GroupRisks } from '../../meeting/GroupRisks';
import { HeldResult } from '../../meeting/HeldResult';
import { OwnQuorum } from '../../meeting/OwnQuorum';
import { SecrecyNotice } from '../../meeting/SecrecyNotice';
import { VoteResult } from '../../meeting/VoteResult';
import { AdminProblem } from '../AdminProblem';
import { Fold } from '../fields';
import { UnansweredWithdrawals } from '../UnansweredWithdrawals';
import { EarlyBallots, earlyBallotsIn } from './EarlyBallots';
import { LeftOut } from './LeftOut';
import { announceVerdict, countByHead, publishVote, useAct } from './service';
import { Confirm } from './session/Confirm';
import { useDifferences, VoteDifferences } from './VoteDifferences';

interface VoteProps {
  meeting: Meeting;
  vote: MeetingVote;
}

/** Warns of a vote that is on the agenda or open, and offers to count it by head if that helps. */
export function VoteWarning({ meeting, vote, warning }: VoteProps & { warning: SecrecyWarning | undefined }) {
  const { id } = meeting;
  const early = earlyBallotsIn(meeting, vote);
  const t = useTranslations('chair.secrecy');
  const asking = useDifferences(id, vote.id);
  return (
    <>
      <OwnQuorum vote={vote} />
      <LeftOut vote={vote} />
      <SecrecyNotice warning={warning}>
        {warning?.by_head_helps && (
          <div>
            <Button busy={asking.isPending} onClick={() => asking.mutate({ step: 'by-head' })}>
              {t('byHead')}
            </Button>
          </div>
        )}
      </SecrecyNotice>
      {asking.error && <AdminProblem error={asking.error} />}
      {asking.data && (
        <Confirm
          id={id}
          title={t('byHeadAsk')}
          action={t('byHead')}
          run={() => countByHead(id, vote.id, early)}
          onLeave={() => asking.reset()}
        >
          <p>{t('byHeadBody', { count: vote.voted })}</p>
          <EarlyBallots count={early} vote={vote} />
          <VoteDifferences differences={asking.data} />
        </Confirm>
      )}
    </>
  );
}

/** The figures are folded away, because the chair's screen may face the hall. */
export function HeldFigures({ meeting, vote }: VoteProps) {
  const { id } = meeting;
  const t = useTranslations('chair.secrecy');
  const { data: election } = useQuery({ queryKey: ['election', vote.id, vote.phase], queryFn: () => getElectionDetails(vote.id) });
  const announcing = useAct(id, () => announceVerdict(id, vote.id));
  const publishing = useAct(id, () => publishVote(id, vote.id));
  const { few, groups = [] } = election?.discloses ?? {};
  const isAboutAll = few !== undefined || groups.length === 0;
  const name = partnerOf(election?.sealing)?.name;
  const mayBeTied = vote.verdicts?.some(({ outcome }) => outcome !== 'carried') ?? true;
  const error = announcing.error ?? publishing.error;
  return (
    <>
      {vote.verdicts ? (
        <HeldResult vote={vote} meeting={meeting} />
      ) : (
        <Notice tone="warning" title={t('title')}>
          {election && isAboutAll && (
            <p>{few === undefined ? t('weights') : t(election.paper ? 'fewBesidePaper' : 'few', { count: few })}</p>
          )}
          <GroupRisks groups={groups} contests={election?.contests ?? []} />
          <p>{name ? t('bodyPartner', { name }) : t('body')}</p>
        </Notice>
      )}
      <UnansweredWithdrawals id={vote.id} step="late" />
      <div className="row">
        {!vote.verdicts && (
          <Button variant="primary" large busy={announcing.isPending} onClick={() => announcing.mutate()}>
            {t('announce')}
          </Button>
        )}
        <Button busy={publishing.isPending} onClick={() => publishing.mutate()}>
          {t('publish')}
        </Button>
      </div>
      {error && <AdminProblem error={error} />}
      <p className="small muted">{t('record')}</p>
      {mayBeTied && meeting.phase === 'open' && meeting.rules?.casting_vote && <p className="small muted">{t('ifTied')}</p>}
      <Fold title={t('figures')} isUsed={false}>
        <VoteResult vote={vote.id} meeting={meeting} />
      </Fold>
    </>
  );
}
