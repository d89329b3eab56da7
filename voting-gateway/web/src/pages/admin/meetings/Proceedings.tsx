/** The chair's view of a meeting that has begun. All of it comes from the server, so any organiser of the team can take over. */
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { currentVote, type Meeting, type MeetingVote } from '../../meeting/api';
import { ActionDialog } from '../ActionDialog';
import { Fold } from '../fields';
import { agendaOf, heldOf, isFinished, isVoting } from './agenda';
import { HeldVote } from './HeldVote';
import { closeMeeting, useRefresh } from './service';

interface MeetingProps {
  meeting: Meeting;
}

/** The vote that was called last. */
export function CurrentVote({ meeting }: MeetingProps) {
  const t = useTranslations('chair');
  const vote = currentVote(meeting);
  const heading = useRef<HTMLHeadingElement>(null);
  const shown = useRef(vote?.id);
  useEffect(() => {
    // The button that called the vote may be far down the page. But a colleague who is typing must not be interrupted.
    if (shown.current !== vote?.id && !document.activeElement?.matches('input, textarea, select')) heading.current?.focus();
    shown.current = vote?.id;
  }, [vote?.id]);
  if (vote === undefined) return null;
  return (
    <section className="card stack current-vote" aria-labelledby="current">
      <div className="stack-tight">
        <p className="small muted">
          {t(vote.phase === 'open' ? 'vote.isOpen' : 'vote.isClosed')} · {t(vote.secret ? 'voting.secret' : 'voting.named')}
          {vote.audience && ` · ${t('groups.only', { name: vote.audience })}`}
        </p>
        <h2 id="current" ref={heading} tabIndex={-1}>
          {vote.title}
        </h2>
      </div>
      <HeldVote key={vote.id} meeting={meeting} vote={vote} />
    </section>
  );
}

/** The votes that have been called, but for one that is shown elsewhere. */
export function EarlierVotes({ meeting, except }: MeetingProps & { except?: MeetingVote['id'] }) {
  const t = useTranslations('chair.session');
  const votes = heldOf(meeting).filter(({ id }) => id !== except);
  if (votes.length === 0) return null;
  return (
    <section className="stack-tight" aria-labelledby="earlier">
      <h2 id="earlier" className="h3">
        {t(except === undefined ? 'votes' : 'earlier')}
      </h2>
      {votes.map((vote) => (
        <Fold key={vote.id} title={vote.title} isUsed={!isFinished(vote) && !vote.verdicts}>
          <div className="stack">
            <HeldVote meeting={meeting} vote={vote} />
          </div>
        </Fold>
      ))}
    </section>
  );
}

export function CloseMeeting({ meeting }: MeetingProps) {
  const t = useTranslations('chair.session');
  const secrecy = useTranslations('chair.secrecy');
  const refresh = useRefresh(meeting.id);
  const [isAsking, setIsAsking] = useState(false);
  const leave = (): void => setIsAsking(false);
  const unused = agendaOf(meeting).length;
  const held = meeting.votes.filter((vote) => vote.held && !vote.verdicts).length;
  const isBusy = isVoting(meeting);
  return (
    <div className="row">
      <Button aria-disabled={isBusy} onClick={() => setIsAsking(true)}>
        {t('close')}
      </Button>
      {isBusy && <p className="small muted">{t('finishFirst')}</p>}
      {isAsking && (
        <ActionDialog
          title={t('closeAsk')}
          action={t('close')}
          run={() => closeMeeting(meeting.id).then(refresh)}
          onDone={leave}
          onFailed={refresh}
          onLeave={leave}
        >
          <p>{t('closeBody')}</p>
          {held > 0 && <p>{secrecy('closing', { count: held })}</p>}
          {unused > 0 && <p>{t('closeUnused', { count: unused })}</p>}
        </ActionDialog>
      )}
    </div>
  );
}
