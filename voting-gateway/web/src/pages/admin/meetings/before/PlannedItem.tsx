/** The cards of the items on an agenda that is being prepared. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import type { Meeting, MeetingVote } from '../../../meeting/api';
import type { AgendaItem } from '../../../meeting/business';
import { useIsNominating } from '../../nominations/summary';
import { type NoticeItem, removeTopic } from '../agendaService';
import { CancelVote } from '../Cancel';
import { openVote } from '../service';
import { Confirm } from '../session/Confirm';
import { SoleCandidates } from './SoleCandidate';

interface ItemProps {
  meeting: Meeting;
  item: AgendaItem;
  /** The item in full, once that has loaded. */
  wording: NoticeItem | undefined;
  number: number;
  onEdit?: () => void;
}

export function PlannedTopic(props: ItemProps) {
  const t = useTranslations('chair');
  const { meeting, item } = props;
  const removal = (
    <AskFirst
      id={meeting.id}
      item={item}
      action={t('cancel.item.action')}
      question={t('topic.removeAsk')}
      isRemoval
      run={() => removeTopic(meeting.id, item.id)}
    >
      {t('topic.removeBody', { title: item.title })}
    </AskFirst>
  );
  return <Card {...props} facts={[t('topic.noVote')]} last={removal} />;
}

export function PlannedVote({ vote, ...props }: ItemProps & { vote: MeetingVote }) {
  const t = useTranslations('chair');
  const { meeting, item, wording } = props;
  const { id, phase } = meeting;
  const isNominating = useIsNominating(id, vote.id);
  const facts = [
    isNominating && t('agenda.nominating'),
    t(vote.secret ? 'voting.secret' : 'voting.named'),
    vote.audience && t('groups.only', { name: vote.audience }),
    vote.ahead && t('agenda.isAhead', { count: vote.voted }),
  ];
  const early = phase === 'scheduled' && !vote.ahead && !isNominating && (
    <AskFirst
      id={id}
      item={item}
      action={t('agenda.ahead')}
      question={t('agenda.aheadAsk')}
      run={() => openVote(id, vote.id, true)}
    >
      {t('agenda.aheadBody', { title: item.title })}
    </AskFirst>
  );
  return (
    <Card {...props} facts={facts} first={early} last={<CancelVote meeting={meeting} vote={vote} />}>
      {wording && !vote.ahead && !isNominating && <SoleCandidates id={id} item={wording} />}
    </Card>
  );
}

interface CardProps extends ItemProps {
  facts: (string | false | undefined)[];
  /** The actions before and after *Edit*. */
  first?: ReactNode;
  last: ReactNode;
  children?: ReactNode;
}

function Card({ item: { id, title }, wording, number, onEdit, facts, first, last, children }: CardProps) {
  const t = useTranslations('chair.agenda');
  const count = wording ? [wording, ...wording.questions].flatMap(({ attachments }) => attachments).length : 0;
  return (
    <div className="card stack-tight">
      <div className="spread">
        <div>
          <h3 className="check-step">{title}</h3>
          <p className="small muted">
            {[t('number', { number }), ...facts, count > 0 && t('documents', { count })].filter(Boolean).join(' · ')}
          </p>
        </div>
        <div className="row">
          {first}
          {onEdit && (
            <Button variant="quiet" data-focus={id} aria-label={`${t('edit')}: ${title}`} onClick={onEdit}>
              {t('edit')}
            </Button>
          )}
          {last}
        </div>
      </div>
      {children}
    </div>
  );
}

interface AskFirstProps {
  /** The meeting. */
  id: string;
  item: AgendaItem;
  action: string;
  question: string;
  isRemoval?: boolean;
  run: () => Promise<unknown>;
  children: string;
}

/** A button for an action on an item that cannot be undone. */
function AskFirst({ id, item, action, question, isRemoval = false, run, children }: AskFirstProps) {
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <Button
        {...(isRemoval && { variant: 'quiet', className: 'danger-text' })}
        aria-label={`${action}: ${item.title}`}
        onClick={() => setIsAsking(true)}
      >
        {action}
      </Button>
      {isAsking && (
        <Confirm id={id} title={question} action={action} run={run} onLeave={() => setIsAsking(false)}>
          <p>{children}</p>
        </Confirm>
      )}
    </>
  );
}
