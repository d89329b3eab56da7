/** The votes that a meeting has held, and its close. */
import { useQueries } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import type { Meeting, MeetingVote } from '../../meeting/api';
import { adjournmentOf } from '../../meeting/business';
import { isOutstanding } from '../../meeting/scene';
import { tieQuery } from '../decisions/service';
import { Fold } from '../fields';
import { TitledSection } from '../TitledSection';
import { heldOf, isFinished, isVoting } from './agenda';
import { HeldVote } from './HeldVote';
import { closeMeeting } from './service';
import { castingsOn } from './session/Casting';
import { Confirm } from './session/Confirm';

interface MeetingProps {
  meeting: Meeting;
}

/** The votes that have been called, but for one that is shown elsewhere. */
export function EarlierVotes({ meeting, except }: MeetingProps & { except?: MeetingVote['id'] }) {
  const t = useTranslations('chair.session');
  const votes = heldOf(meeting).filter(({ id }) => id !== except);
  const needsChair = (vote: MeetingVote): boolean =>
    (!isFinished(vote) && !vote.verdicts) || castingsOn(meeting, vote).awaited.length > 0;
  if (votes.length === 0) return null;
  return (
    <TitledSection id="earlier" title={t(meeting.phase === 'open' ? 'earlier' : 'votes')} className="stack-tight">
      {votes.map((vote) => (
        <Fold key={vote.id} title={vote.title} isUsed={needsChair(vote)}>
          <div className="stack">
            <HeldVote meeting={meeting} vote={vote} />
          </div>
        </Fold>
      ))}
    </TitledSection>
  );
}

/** `children` are the other ways to end the sitting. */
export function CloseMeeting({ meeting, children }: MeetingProps & { children: ReactNode }) {
  const t = useTranslations('chair.session');
  const secrecy = useTranslations('chair.secrecy');
  const [isAsking, setIsAsking] = useState(false);
  const { id, agenda = [] } = meeting;
  // A topic that is under debate ends with the meeting.
  const left = agenda.filter((item) => (item.kind === 'topic' ? item.status === 'waiting' : isOutstanding(item)));
  const early = left.reduce((sum, item) => sum + item.early_ballots, 0);
  const ties = agenda.flatMap((item) => item.ties).length;
  const held = meeting.votes.filter((vote) => vote.held && !vote.verdicts).length;
  const locale = useLocale();
  const uncounted = isAsking ? meeting.votes.filter(({ phase }) => phase === 'closed') : [];
  const stopped = useQueries({ queries: uncounted.map((vote) => tieQuery(vote.id, locale)) }).filter(
    ({ data }) => data?.tie,
  ).length;
  const unknown = meeting.rules?.casting_vote ? uncounted.length + held : 0;
  const isBusy = isVoting(meeting);
  return (
    <div className="row">
      {children}
      <Button aria-disabled={isBusy} onClick={() => setIsAsking(true)}>
        {t('close')}
      </Button>
      {isBusy && <p className="small muted">{t('finishFirst')}</p>}
      {isAsking && (
        <Confirm id={id} title={t('closeAsk')} action={t('close')} run={() => closeMeeting(id)} onLeave={() => setIsAsking(false)}>
          <p>{t('closeBody')}</p>
          {held > 0 && <p>{secrecy('closing', { count: held })}</p>}
          {ties > 0 && <p>{t('closeTies', { count: ties })}</p>}
          {unknown > 0 && <p>{t('closeUnknown', { count: unknown })}</p>}
          {stopped > 0 && <p>{t('closeStopped', { count: stopped })}</p>}
          {left.length > 0 && (
            <p>
              {t('closeUnused', { count: left.length })} {early > 0 && t('closeEarly', { count: early })}{' '}
              {t(adjournmentOf(meeting) ? 'stayAdjourned' : 'adjournInstead')}
            </p>
          )}
        </Confirm>
      )}
    </div>
  );
}
