/** One item of the agenda, with its next step. */
import { type Ref, useId } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { decisionOn } from '../../../meeting/business';
import { Declared, SetAside } from '../../../meeting/Declared';
import { isOutstanding } from '../../../meeting/scene';
import { AdminProblem } from '../../AdminProblem';
import { isFinished } from '../agenda';
import { HeldVote } from '../HeldVote';
import { Repeat } from '../Repeat';
import { useAct } from '../service';
import { DecidedAmendment, PendingAmendment } from './Amendment';
import { castingsOn } from './Casting';
import { canDebate, type ItemProps, isUndecided, lastAmendment, lastCalled, nextItem, voteOnCard } from './course';
import { DecideItem } from './Decide';
import { type CardProps, OutstandingTopic, OutstandingVote, TakeUp } from './Outstanding';
import { TakeBack } from './Recorded';
import { setFloor } from './service';

export function ItemCard({ heading, ...props }: CardProps & { heading: Ref<HTMLHeadingElement> }) {
  const { meeting, item } = props;
  const headingId = useId();
  return (
    <section className="card stack current-vote" aria-labelledby={headingId}>
      <div>
        <State meeting={meeting} item={item} />
        <h2 id={headingId} ref={heading} tabIndex={-1}>
          {lastCalled(meeting, item)?.title ?? item.title}
        </h2>
      </div>
      <Steps {...props} />
    </section>
  );
}

function State({ meeting, item }: ItemProps) {
  const t = useTranslations('chair');
  const amendment = lastAmendment(item);
  const isAmending = amendment !== undefined && isUndecided(amendment) && item.status !== 'dropped';
  const called = decisionOn(item) ? undefined : isAmending ? voteOnCard(meeting, item) : lastCalled(meeting, item);
  const vote = called ?? (isOutstanding(item) ? meeting.votes.find(({ id }) => id === item.id) : undefined);
  const parts = [
    isAmending && t('amend.state'),
    called ? t(called.phase === 'open' ? 'vote.isOpen' : 'vote.isClosed') : t(`item.status.${item.status}`),
    !isAmending && item.final_wording !== undefined && t('item.amended'),
    vote && t(vote.secret ? 'voting.secret' : 'voting.named'),
    vote?.audience && t('groups.only', { name: vote.audience }),
  ];
  return <p className="small muted">{parts.filter(Boolean).join(' · ')}</p>;
}

function Steps(props: CardProps) {
  const { meeting, item } = props;
  const amendment = lastAmendment(item);
  const setUp = meeting.votes.find(({ id }) => id === item.id);
  if (amendment && isUndecided(amendment) && item.status !== 'dropped') {
    return <PendingAmendment meeting={meeting} item={item} amendment={amendment} />;
  }
  if (!isOutstanding(item)) return <DealtWith {...props} />;
  if (setUp === undefined) return <OutstandingTopic {...props} next={<Next {...props} isMain />} />;
  return (
    <>
      <OutstandingVote {...props} vote={setUp} />
      {amendment && <DecidedAmendment meeting={meeting} item={item} amendment={amendment} />}
    </>
  );
}

/** An item that is being voted on, has its outcome, or was dropped. */
function DealtWith(props: CardProps) {
  const { meeting, item } = props;
  const decision = decisionOn(item);
  const vote = lastCalled(meeting, item);
  const last = item.decisions[item.decisions.length - 1];
  if (decision) {
    return (
      <>
        <Declared decision={decision} />
        <SetAside item={item} />
        <div className="row">
          <Next {...props} isMain />
          <TakeBack meeting={meeting} decision={decision} setAside={item.set_aside} />
        </div>
      </>
    );
  }
  // A vote that was cancelled, say because the network failed, can still be taken by hands.
  const isDecidable =
    item.kind === 'topic' || meeting.votes.every((one) => !item.votes.includes(one.id) || one.phase === 'cancelled');
  // The way on stands above a result, whose chart may be long.
  const next = <Next {...props} isMain={item.ties.length === 0 && (!vote || isFinished(vote) || vote.verdicts !== undefined)} />;
  // At a tie the casting vote comes first, and the way on follows in its row.
  const isTied =
    vote && meeting.phase === 'open' && (isFinished(vote) || vote.held) && castingsOn(meeting, vote).awaited.length > 0;
  return (
    <>
      {vote && !isDecidable && !isTied && vote.phase !== 'open' && <div className="row">{next}</div>}
      {vote ? <HeldVote key={vote.id} meeting={meeting} vote={vote} besideCasting={next} /> : last && <Declared decision={last} />}
      <SetAside item={item} />
      {vote?.phase === 'cancelled' && meeting.phase === 'open' && <Repeat meeting={meeting} vote={vote} />}
      {isDecidable && (
        <div className="row">
          {next}
          {(vote || item.kind === 'topic') && <DecideItem meeting={meeting} item={item} />}
          {item.kind === 'topic' && item.status === 'done' && <TakeUp meeting={meeting} item={item} />}
        </div>
      )}
    </>
  );
}

/** Goes on to the next item. An agenda of votes alone is not gone through by debates, so there it only turns the chair's page. */
function Next({ meeting, item, onChoose, isMain }: CardProps & { isMain: boolean }) {
  const t = useTranslations('chair.item');
  const next = nextItem(meeting, item);
  const takesUp = canDebate(meeting) && meeting.agenda?.some(({ kind }) => kind === 'topic');
  const moving = useAct(meeting.id, () => setFloor(meeting.id, next?.id));
  if (next === undefined && item.status !== 'debating') return null;
  // An item whose debate was only interrupted is before the meeting already.
  const go = (): void => (next && (!takesUp || next.status === 'debating') ? onChoose(next.id) : moving.mutate());
  return (
    <>
      <Button variant={isMain ? 'primary' : 'secondary'} busy={moving.isPending} onClick={go}>
        <span className="session-line">{next ? t('next', { title: next.title }) : t('finish')}</span>
      </Button>
      {moving.error && <AdminProblem error={moving.error} />}
    </>
  );
}
