/** A vote that has been called: its turnout, what it is waiting for, and its result. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, Suspense, useState } from 'react';
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import type { Election } from 'voting-sdk/api/types';
import { getElectionDetails } from '../../../services/elections';
import { Button, ButtonLink } from '../../../ui/Button';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Table } from '../../../ui/Table';
import { CancelReason } from '../../cancelled';
import { Turnout } from '../../elections/Turnout';
import type { Meeting, MeetingVote } from '../../meeting/api';
import { itemOfVote } from '../../meeting/business';
import { isOutstanding } from '../../meeting/scene';
import { VoteResult } from '../../meeting/VoteResult';
import { PartnerNote } from '../../partner';
import { SealingCard } from '../../sealed';
import { pollInterval } from '../../sealed/sealing';
import { AdminProblem } from '../AdminProblem';
import { DecisionDialog } from '../decisions';
import { Fold } from '../fields';
import { ShortfallNotice, useShortfall } from '../Shortfall';
import { UnansweredWithdrawals, useWaitingWithdrawals } from '../UnansweredWithdrawals';
import { WithdrawalRequests } from '../Withdrawals';
import { isFinished } from './agenda';
import { CancelVote } from './Cancel';
import { Repeat } from './Repeat';
import { HeldFigures, VoteWarning } from './Secrecy';
import { closeVote, namesQuery, useAct } from './service';
import { Casting, castingsOn } from './session/Casting';
import { Confirm } from './session/Confirm';
import { lastAmendment } from './session/course';

interface VoteProps {
  meeting: Meeting;
  vote: MeetingVote;
}

/** An amendment is settled once the meeting has built on it. */
function canRepeat(meeting: Meeting, vote: MeetingVote): boolean {
  const item = itemOfVote(meeting, vote.id);
  if (item === undefined || item.votes.includes(vote.id)) return true;
  return isOutstanding(item) && lastAmendment(item)?.votes.includes(vote.id) === true;
}

/** `besideCasting` shares the row of a casting vote that is awaited. */
export function HeldVote({ meeting, vote, besideCasting }: VoteProps & { besideCasting?: ReactNode }) {
  const t = useTranslations('chair.vote');
  if (!isFinished(vote) && !vote.held) return <Unfinished meeting={meeting} vote={vote} />;
  if (vote.phase === 'cancelled') {
    return <CancelReason of={vote.cancel_reason}>{(reason) => t('cancelled', { reason })}</CancelReason>;
  }
  const casting = meeting.phase === 'open' && <Casting meeting={meeting} vote={vote} beside={besideCasting} />;
  // As the next step, it must not be pushed out of sight by the chart.
  const isAwaited = castingsOn(meeting, vote).awaited.length > 0;
  return (
    <>
      {isAwaited && casting}
      {vote.held ? <HeldFigures meeting={meeting} vote={vote} /> : <VoteResult vote={vote.id} meeting={meeting} />}
      {!isAwaited && casting}
      {!vote.secret && (
        <Fold title={t('names')} isUsed={false}>
          <Names meeting={meeting} vote={vote} />
        </Fold>
      )}
      {meeting.phase === 'open' && canRepeat(meeting, vote) && <Repeat meeting={meeting} vote={vote} />}
    </>
  );
}

function Unfinished({ meeting, vote }: VoteProps) {
  const { id } = meeting;
  const t = useTranslations('chair.vote');
  const { data: election } = useQuery({
    queryKey: ['election', vote.id, vote.phase, vote.waiting_for],
    queryFn: () => getElectionDetails(vote.id),
    refetchInterval: ({ state }) => pollInterval(state.data),
  });
  const isOpen = vote.phase === 'open';
  const isCounted = vote.phase === 'tallied';
  const isTied = election?.awaits === 'tie';
  const needsKey = vote.waiting_for === 'trustees' && !isTied;
  const hasPeople = election !== undefined && !partnerOf(election.sealing);
  return (
    <>
      <VoteWarning meeting={meeting} vote={vote} warning={vote.warning} />
      <Turnout phase={vote.phase} voted={vote.voted} roll={vote.entitled?.voters ?? 0} />
      {election && !isCounted && <WithdrawalRequests election={election} />}
      {isTied && <Notice>{t('waiting.tie')}</Notice>}
      {!isTied && vote.waiting_for && (!needsKey || hasPeople) && (
        <Notice tone={vote.waiting_for === 'ballots' ? 'warning' : 'info'}>{t(`waiting.${vote.waiting_for}`)}</Notice>
      )}
      {needsKey && hasPeople && <SealingCard election={election} />}
      <Suspense>{needsKey && election && <PartnerNote election={election} parts={['count', 'alarms']} />}</Suspense>
      <div className="row">
        {isTied && <DecideTie election={election} />}
        {!isTied && !vote.waiting_for && <Close id={id} vote={vote} election={election} />}
        {election?.paper && !isCounted && (
          <ButtonLink to={`/app/admin/${vote.id}/paper`} variant={vote.waiting_for === 'paper' ? 'primary' : 'secondary'}>
            {t(isOpen ? 'markPaper' : 'countPaper')}
          </ButtonLink>
        )}
        {!isCounted && <CancelVote meeting={meeting} vote={vote} />}
      </div>
    </>
  );
}

function DecideTie({ election }: { election: Election }) {
  const t = useTranslations('admin.overview');
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <Button variant="primary" large onClick={() => setIsAsking(true)}>
        {t('tie')}
      </Button>
      <Suspense>{isAsking && <DecisionDialog decision="tie" election={election} onLeave={() => setIsAsking(false)} />}</Suspense>
    </>
  );
}

/** Closing again completes a count that was interrupted. */
function Close({ id, vote, election }: { id: string; vote: MeetingVote; election: Election | undefined }) {
  const t = useTranslations('chair.vote');
  const closing = useAct(id, () => closeVote(id, vote.id));
  const [isAsking, setIsAsking] = useState(false);
  const missing = vote.phase === 'open' ? Math.max(0, (vote.entitled?.voters ?? 0) - vote.voted) : 0;
  const shortfall = useShortfall(election, vote.voted);
  const isRefused = shortfall?.outcome === 'refused';
  const isShort = isRefused || shortfall?.outcome === 'uncountable' || shortfall?.outcome === 'alarm';
  // Closing counts the vote too, so it is the last moment for a withdrawal.
  const requests = useWaitingWithdrawals(vote.id);
  const mustAsk = missing > 0 || isShort || requests.length > 0;
  return (
    <>
      <Button variant="primary" large busy={closing.isPending} onClick={() => (mustAsk ? setIsAsking(true) : closing.mutate())}>
        {t(closing.isPending ? 'counting' : vote.phase === 'open' ? 'close' : 'count')}
      </Button>
      {closing.error && <AdminProblem error={closing.error} />}
      {isAsking && (
        <Confirm
          id={id}
          title={t('closeAsk')}
          action={t('close')}
          isRefused={isRefused}
          run={() => closeVote(id, vote.id)}
          onLeave={() => setIsAsking(false)}
        >
          {!isRefused && <p>{t('closeBody', { count: missing })}</p>}
          {shortfall && <ShortfallNotice {...shortfall} />}
          <UnansweredWithdrawals id={vote.id} />
        </Confirm>
      )}
    </>
  );
}

function Names({ meeting, vote }: VoteProps) {
  const t = useTranslations('chair.vote');
  return (
    <Loaded query={useQuery(namesQuery(meeting.id, vote.id))} blocks={1}>
      {(members) => (
        <Table
          label={t('names')}
          columns={[t('member'), t('choice')]}
          rows={members.map(({ label, name, by_proxy: isByProxy, choices }) => ({
            key: label,
            cells: [isByProxy ? t('byProxy', { name: name || label }) : name || label, choices.join('; ') || t('abstained')],
          }))}
        />
      )}
    </Loaded>
  );
}
