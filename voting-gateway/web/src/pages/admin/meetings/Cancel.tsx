import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import type { Meeting, MeetingVote } from '../../meeting/api';
import { useRequiredText } from '../ActionDialog';
import { cancelElection } from '../service';
import { UnansweredWithdrawals } from '../UnansweredWithdrawals';
import { EarlyBallots, earlyBallotsIn } from './EarlyBallots';
import { cancelVote } from './service';
import { Confirm } from './session/Confirm';

function hasEarlierResult(meeting: Meeting, vote: MeetingVote): boolean {
  const earlier = meeting.votes.find(({ id }) => id === vote.follows);
  return earlier !== undefined && (earlier.phase !== 'cancelled' || hasEarlierResult(meeting, earlier));
}

/** Cancels a vote, or takes it off the agenda. */
export function CancelVote({ meeting, vote }: { meeting: Meeting; vote: MeetingVote }) {
  const t = useTranslations('chair.cancel');
  const { id } = meeting;
  const early = earlyBallotsIn(meeting, vote);
  const kind = vote.called_at === undefined && !vote.ahead ? 'item' : 'vote';
  return (
    <Cancel id={id} kind={kind} title={vote.title} run={(reason) => cancelVote(id, vote.id, reason, early)}>
      {hasEarlierResult(meeting, vote) && <p>{t('earlierStands')}</p>}
      {kind === 'vote' && <UnansweredWithdrawals id={vote.id} step="cancelling" />}
      <EarlyBallots count={early} vote={vote} />
    </Cancel>
  );
}

export function CancelMeeting({ meeting: { id, title } }: { meeting: Meeting }) {
  return <Cancel id={id} kind="meeting" title={title} run={(reason) => cancelElection(id, reason)} />;
}

interface CancelProps {
  id: string;
  /** Only an item that nobody could vote on yet needs no reason. */
  kind: 'item' | 'vote' | 'meeting';
  title: string;
  run: (reason: string) => Promise<unknown>;
  children?: ReactNode;
}

function Cancel({ id, kind, title, run, children }: CancelProps) {
  const t = useTranslations('chair.cancel');
  const [isAsking, setIsAsking] = useState(false);
  const reason = useRequiredText(t('reasonMissing'));
  const given = kind === 'item' ? t('item.reason') : reason.text;
  return (
    <>
      <Button
        variant="quiet"
        className="danger-text"
        aria-label={`${t(`${kind}.action`)}: ${title}`}
        onClick={() => setIsAsking(true)}
      >
        {t(`${kind}.action`)}
      </Button>
      {isAsking && (
        <Confirm
          id={id}
          title={t(`${kind}.ask`)}
          action={t(`${kind}.action`)}
          run={() => run(given)}
          isReady={() => kind === 'item' || reason.check()}
          onLeave={() => setIsAsking(false)}
        >
          <p>{t(`${kind}.body`, { title })}</p>
          {children}
          {kind !== 'item' && <Field {...reason.field} label={t('reason')} hint={t('reasonHint')} />}
        </Confirm>
      )}
    </>
  );
}
