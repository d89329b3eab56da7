/** What the chair can do with an item that the meeting has yet to finish. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import { Button } from '../../../../ui/Button';
import { formatList } from '../../../../ui/format';
import { useRegion } from '../../../../ui/hooks';
import { Notice } from '../../../../ui/Notice';
import type { MeetingVote } from '../../../meeting/api';
import { SetAside } from '../../../meeting/Declared';
import { listedItems } from '../../../meeting/scene';
import { AdminProblem } from '../../AdminProblem';
import { orderAgenda, removeTopic } from '../agendaService';
import { CancelVote } from '../Cancel';
import { VoteWarning } from '../Secrecy';
import { useAct } from '../service';
import { useWarning } from '../useWarning';
import { Amend } from './Amendment';
import { Confirm } from './Confirm';
import { canDebate, type ItemProps } from './course';
import { DecideItem } from './Decide';
import { Obstacle } from './Obstacle';
import { PutToVote } from './PutToVote';
import { setFloor, setUpQuery } from './service';
import { Wording } from './Wording';

export interface CardProps extends ItemProps {
  /** Shows an item on the card. */
  onChoose: (item: string) => void;
  onEdit: (vote: string) => void;
}

/** `next` moves on from the topic once it is under debate. */
export function OutstandingTopic({ next, ...props }: CardProps & { next: ReactNode }) {
  const { meeting, item } = props;
  const isDebated = item.status === 'debating';
  return (
    <>
      {isDebated && <Wording>{meeting.floor?.wording}</Wording>}
      <div className="row">
        {isDebated ? next : <TakeUp meeting={meeting} item={item} isMain />}
        <DecideItem meeting={meeting} item={item} />
      </div>
      <Others {...props}>{item.taken_up_at === undefined && <RemoveTopic meeting={meeting} item={item} />}</Others>
    </>
  );
}

/** `vote` is the item's vote as it was set up. */
export function OutstandingVote({ vote, ...props }: CardProps & { vote: MeetingVote }) {
  const { meeting, item, onEdit } = props;
  const t = useTranslations('chair');
  const region = useRegion();
  const { data: election } = useQuery(setUpQuery(meeting.id, item.id));
  // A decision that was taken back leaves a vote cancelled if it was open ahead. The server then calls another in its place.
  const isIntact = !isOver(vote.phase);
  const warning = useWarning(meeting, vote.secret && isIntact ? { vote: vote.id } : null);
  const contest = item.kind === 'ballot' ? undefined : election?.contests[0];
  const wording = item.final_wording ?? (contest && (contest.text || contest.title));
  const names = contest?.options.filter((_, place) => !contest.withdrawn.includes(place)).map(({ name }) => name) ?? [];
  const isSole = item.unopposed?.length === 1 && names.length === 1 && contest?.seats === 1 && isDraft(vote.phase);
  const losesBallots = item.final_wording !== undefined && item.early_ballots > 0;
  const shown = item.kind === 'election' ? formatList(names, region) : wording;
  const first = (
    <>
      {item.status === 'waiting' && <TakeUp meeting={meeting} item={item} />}
      {item.kind === 'motion' && isIntact && wording !== undefined && <Amend meeting={meeting} item={item} wording={wording} />}
    </>
  );
  return (
    <>
      {shown !== item.title && <Wording>{shown}</Wording>}
      {losesBallots && <Notice tone="warning">{t('item.setsAside', { count: item.early_ballots })}</Notice>}
      {vote.ahead && !losesBallots && <p className="small">{t('agenda.isAhead', { count: vote.voted })}</p>}
      <SetAside item={item} />
      <div className="row">
        {/* Whether a candidate stands alone is not known until the question has loaded. */}
        {(item.unopposed === undefined || contest) && (
          <PutToVote meeting={meeting} item={item} soleCandidate={isSole ? names[0] : undefined} />
        )}
        <DecideItem meeting={meeting} item={item} />
        <Obstacle meeting={meeting} />
      </div>
      <VoteWarning meeting={meeting} vote={vote} warning={warning} />
      <Others {...props} first={first}>
        {isDraft(vote.phase) && item.amendments.length === 0 && (
          <Button variant="quiet" aria-label={`${t('agenda.edit')}: ${item.title}`} onClick={() => onEdit(vote.id)}>
            {t('agenda.edit')}
          </Button>
        )}
        {isIntact && <CancelVote meeting={meeting} vote={vote} />}
      </Others>
    </>
  );
}

/** Puts an item before the meeting, and so on the projector and the phones. */
export function TakeUp({ meeting, item, isMain = false }: ItemProps & { isMain?: boolean }) {
  const t = useTranslations('chair.item');
  const taking = useAct(meeting.id, () => setFloor(meeting.id, item.id));
  return (
    <>
      <Button
        variant={isMain ? 'primary' : 'quiet'}
        busy={taking.isPending}
        aria-disabled={!canDebate(meeting)}
        onClick={() => taking.mutate()}
      >
        {t(isMain ? 'takeUp' : 'debate')}
      </Button>
      {taking.error && <AdminProblem error={taking.error} />}
    </>
  );
}

/** The lesser actions. All but the `first` are folded away. */
function Others({ meeting, item, onChoose, first, children }: CardProps & { first?: ReactNode; children: ReactNode }) {
  const t = useTranslations('chair.item');
  const [isOpen, setIsOpen] = useState(false);
  const ids = listedItems(meeting).map(({ id }) => id);
  const place = ids.indexOf(item.id);
  const moving = useAct(meeting.id, (to: number) => {
    const order = ids.filter((id) => id !== item.id);
    order.splice(to, 0, item.id);
    // It may no longer be the next item, but must stay on the card.
    onChoose(item.id);
    return orderAgenda(meeting.id, order);
  });
  const move = (label: 'up' | 'down', to: number) => (
    <Button variant="quiet" busy={moving.isPending} aria-disabled={ids[to] === undefined} onClick={() => moving.mutate(to)}>
      {t(label)}
    </Button>
  );
  return (
    <div className="row session-others">
      {first}
      <Button variant="quiet" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        {t('more')}
      </Button>
      {isOpen && (
        <>
          {move('up', place - 1)}
          {move('down', place + 1)}
          {children}
        </>
      )}
      {moving.error && <AdminProblem error={moving.error} />}
    </div>
  );
}

function RemoveTopic({ meeting: { id }, item }: ItemProps) {
  const t = useTranslations('chair.item');
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <Button variant="quiet" className="danger-text" onClick={() => setIsAsking(true)}>
        {t('remove')}
      </Button>
      {isAsking && (
        <Confirm
          id={id}
          title={t('removeAsk')}
          action={t('remove')}
          run={() => removeTopic(id, item.id)}
          onLeave={() => setIsAsking(false)}
        >
          <p>{t('removeBody', { title: item.title })}</p>
        </Confirm>
      )}
    </>
  );
}
