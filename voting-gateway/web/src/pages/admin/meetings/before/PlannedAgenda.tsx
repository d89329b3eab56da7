/** The agenda of a meeting that has not opened. One thing is edited at a time: an item, or the order. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import type { Meeting } from '../../../meeting/api';
import type { AgendaItem } from '../../../meeting/business';
import { useRefocus } from '../../useRefocus';
import { itemsQuery } from '../agendaService';
import { EditVote, VoteEditor } from '../VoteEditor';
import { AgendaOrder } from './AgendaOrder';
import { PlannedTopic, PlannedVote } from './PlannedItem';
import { TopicEditor } from './TopicEditor';

/** What can be edited besides the items, which go by their ids. Each is also the `data-focus` of its button. */
const [NEW_VOTE, NEW_TOPIC, ORDER] = ['new-vote', 'new-topic', 'order'];

/** `children` are further ways to fill it. */
export function PlannedAgenda({ meeting, children }: { meeting: Meeting; children?: ReactNode }) {
  const t = useTranslations('chair.agenda');
  const root = useRef<HTMLElement>(null);
  const refocus = useRefocus(root);
  const [wanted, setWanted] = useState('');
  const items = (meeting.agenda ?? []).filter(({ status }) => status !== 'dropped');
  const { data: wordings } = useQuery({ ...itemsQuery(meeting), enabled: items.length > 0 });
  const voteOf = ({ id }: AgendaItem) => meeting.votes.find((vote) => vote.id === id);
  // Another organiser may have removed the item meanwhile, or opened it for early voting.
  const edited = items.find((item) => item.id === wanted && !voteOf(item)?.ahead);
  const isEditing = edited !== undefined || [NEW_VOTE, NEW_TOPIC, ORDER].includes(wanted);
  const leave = (): void => {
    refocus(wanted);
    setWanted('');
  };

  const show = (item: AgendaItem, place: number): ReactNode => {
    const [vote, wording] = [voteOf(item), wordings?.find(({ id }) => id === item.id)];
    if (item === edited && vote) return <EditVote meeting={meeting} vote={vote} onLeave={leave} />;
    if (item === edited) return <TopicEditor id={meeting.id} stored={wording} onLeave={leave} />;
    const canEdit = !isEditing && (vote ? !vote.ahead : wording !== undefined);
    const props = { meeting, item, wording, number: place + 1, onEdit: canEdit ? () => setWanted(item.id) : undefined };
    return vote ? <PlannedVote {...props} vote={vote} /> : <PlannedTopic {...props} />;
  };
  const begin = (what: string, label: string): ReactNode => (
    <Button variant={what === ORDER ? 'quiet' : 'secondary'} data-focus={what} onClick={() => setWanted(what)}>
      {label}
    </Button>
  );

  return (
    <section className="stack" aria-labelledby="agenda" ref={root}>
      <h2 id="agenda" className="h3">
        {t('title')}
      </h2>
      {items.length === 0 && !isEditing && <p className="muted">{t('empty')}</p>}
      {wanted === ORDER && <AgendaOrder id={meeting.id} items={items} onLeave={leave} />}
      {wanted !== ORDER && items.length > 0 && (
        <ol className="stack">
          {items.map((item, place) => (
            <li key={item.id}>{show(item, place)}</li>
          ))}
        </ol>
      )}
      {wanted === NEW_VOTE && <VoteEditor meeting={meeting} onLeave={leave} />}
      {wanted === NEW_TOPIC && <TopicEditor id={meeting.id} onLeave={leave} />}
      {!isEditing && (
        <div className="row">
          {begin(NEW_VOTE, t('add'))}
          {begin(NEW_TOPIC, t('addTopic'))}
          {items.length > 1 && begin(ORDER, t('order.begin'))}
          {children}
        </div>
      )}
    </section>
  );
}
