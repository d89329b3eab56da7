/** The whole agenda in short rows. Pressing one shows it on the chair's card, and changes nothing for the hall. */
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { Field } from '../../../../ui/Field';
import { Icon } from '../../../../ui/Icon';
import type { Meeting } from '../../../meeting/api';
import { type AgendaItem, decisionOn } from '../../../meeting/business';
import { listedItems } from '../../../meeting/scene';
import { addTopic } from '../agendaService';
import { useCreation } from '../useCreation';
import { Confirm } from './Confirm';

/** A phone has room for this many rows below the card. More go into two columns. */
const MOST_IN_COLUMN = 3;
const ICONS = {
  waiting: null,
  debating: 'person',
  voting: 'info',
  done: 'check',
  dropped: 'close',
  tied: 'warning',
  undecided: 'info',
} as const;

/** An item counts as done once its vote has closed, but the count may still wait, as it does at a tie. */
function statusOf({ votes }: Meeting, item: AgendaItem): keyof typeof ICONS {
  if (item.ties.length > 0) return 'tied';
  const isUncounted = votes.some(({ id, phase }) => phase === 'closed' && item.votes.includes(id));
  return item.status === 'done' && isUncounted && !decisionOn(item) ? 'undecided' : item.status;
}

interface AgendaRowsProps {
  meeting: Meeting;
  shown: AgendaItem | undefined;
  onChoose: (item: string) => void;
  onPrepare: () => void;
}

export function AgendaRows({ meeting, shown, onChoose, onPrepare }: AgendaRowsProps) {
  const t = useTranslations('chair');
  const items = listedItems(meeting);
  return (
    <section className="stack-tight session-agenda" aria-labelledby="agenda">
      <h2 id="agenda" className="check-step">
        {t('agenda.title')}
      </h2>
      {items.length === 0 ? (
        <p className="small muted">{t('item.noAgenda')}</p>
      ) : (
        <ol className={items.length > MOST_IN_COLUMN ? 'session-rows is-long' : 'session-rows'}>
          {items.map((item, place) => {
            const status = statusOf(meeting, item);
            const icon = ICONS[status];
            return (
              <li key={item.id}>
                <button type="button" aria-current={item.id === shown?.id || undefined} onClick={() => onChoose(item.id)}>
                  <span className="session-line" title={item.title}>
                    {place + 1}. {item.title}
                  </span>
                  {icon && <span className="visually-hidden"> ({t(`item.status.${status}`)})</span>}
                  {icon && <Icon name={icon} />}
                </button>
              </li>
            );
          })}
        </ol>
      )}
      <div className="row session-others">
        <AddTopic id={meeting.id} />
        <Button variant="quiet" onClick={onPrepare}>
          {t('item.prepare')}
        </Button>
      </div>
    </section>
  );
}

function AddTopic({ id }: { id: string }) {
  const t = useTranslations('chair.item.topic');
  const [title, setTitle] = useState<string | null>(null);
  const [isMissing, setIsMissing] = useState(false);
  const add = useCreation((text: string, key) => addTopic(id, { title: text }, key));
  const leave = (): void => {
    setTitle(null);
    setIsMissing(false);
  };
  return (
    <>
      <Button variant="quiet" onClick={() => setTitle('')}>
        {t('add')}
      </Button>
      {title !== null && (
        <Confirm
          id={id}
          title={t('add')}
          action={t('action')}
          isReady={() => {
            setIsMissing(title.trim() === '');
            return title.trim() !== '';
          }}
          run={() => add(title.trim())}
          onLeave={leave}
        >
          <Field
            label={t('title')}
            hint={t('hint')}
            error={isMissing ? t('missing') : undefined}
            value={title}
            onChange={({ target }) => setTitle(target.value)}
          />
        </Confirm>
      )}
    </>
  );
}
