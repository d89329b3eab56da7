/** The elections and meetings of a pairing, with what the partner says about each. */
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled } from 'voting-sdk/api/phases';
import type { Schemas } from 'voting-sdk/api/types';
import { Details } from '../../../ui/Details';
import { FieldError } from '../../../ui/Field';
import { ActionDialog } from '../../admin/ActionDialog';
import { CheckField } from '../../admin/fields';
import { PhaseChip } from '../../elections/PhaseChip';
import { AlarmCause, Alarms } from '../Alarms';
import { acceptAlarm, isGuarding, type Pairing, pairingsQuery } from './service';

type Guarded = Schemas['PairedElection'];

/** An alarm that nobody has accepted keeps even a finished election in sight. */
const isFinished = ({ phase, standing }: Guarded): boolean => (phase === 'published' && !standing.is_stopped) || isCancelled(phase);

export function GuardedList({ pairing }: { pairing: Pairing }): ReactNode {
  const t = useTranslations('partners.elections');
  const { elections } = pairing;
  if (elections.length === 0) return null;
  const rows = (shown: Guarded[]): ReactNode =>
    shown.length > 0 && (
      <ul className="rows">
        {shown.map((election) => (
          <Row key={election.id} election={election} canAccept={isGuarding(pairing)} />
        ))}
      </ul>
    );
  const finished = elections.filter(isFinished);
  return (
    <div className="stack-tight">
      <h3 className="choice-legend">{t('title')}</h3>
      {rows(elections.filter((election) => !isFinished(election)))}
      {finished.length > 0 && <Details title={t('finished', { count: finished.length })}>{rows(finished)}</Details>}
    </div>
  );
}

function Row({ election, canAccept }: { election: Guarded; canAccept: boolean }): ReactNode {
  const t = useTranslations('partners.elections');
  const { title, phase, page, standing } = election;
  const [asked, setAsked] = useState<string | null>(null);
  const alarm = standing.alarms.find(({ id }) => id === asked);
  // The phase is only the last one that the partner saw.
  const wasLost = standing.alarms.some(({ kind }) => kind === 'vanished');
  const facts = [
    standing.notices && t('told', { told: standing.notices.told, members: standing.notices.members }),
    standing.objections !== undefined && t('objections', { count: standing.objections }),
    standing.key_destroyed_at && t('keyDestroyed'),
    standing.erased_at && t('erased'),
  ].filter(Boolean);
  return (
    <li>
      <div className="stack-tight">
        <div className="spread">
          <a href={page} target="_blank" rel="noreferrer">
            {title || t('untitled')}
          </a>
          {(!wasLost || isFinished(election)) && <PhaseChip phase={phase} />}
        </div>
        {facts.length > 0 && <p className="small muted">{facts.join(' ')}</p>}
        <Alarms standing={standing} onAccept={canAccept ? setAsked : undefined} />
        {alarm && <Accept election={election} alarm={alarm} onLeave={() => setAsked(null)} />}
      </div>
    </li>
  );
}

interface AcceptProps {
  election: Guarded;
  alarm: Schemas['GuardAlarm'];
  onLeave: () => void;
}

function Accept({ election: { id, title }, alarm, onLeave }: AcceptProps): ReactNode {
  const t = useTranslations('partners.accept');
  const queries = useQueryClient();
  const [isRead, setIsRead] = useState(false);
  const [wasTried, setWasTried] = useState(false);
  const isLost = alarm.kind === 'vanished';
  const consequence = alarm.losses ? 'losses' : alarm.kind === 'partner-restored' ? 'restored' : 'other';
  const refresh = (): Promise<void> => queries.invalidateQueries(pairingsQuery);
  const isReady = (): boolean => {
    setWasTried(true);
    return isRead;
  };
  return (
    <ActionDialog
      title={t(isLost ? 'lostTitle' : 'title', { title })}
      action={t('action')}
      isReady={isReady}
      run={() => acceptAlarm(id, alarm.id).then(refresh)}
      onDone={onLeave}
      onFailed={refresh}
      onLeave={onLeave}
    >
      <AlarmCause alarm={alarm} />
      <p>{t(isLost ? 'lost' : consequence)}</p>
      <p>{t(isLost ? 'lostPublic' : 'public')}</p>
      <CheckField label={t('read')} checked={isRead} onChange={setIsRead} />
      {wasTried && !isRead && <FieldError id="alarm-unread" text={t('unread')} />}
    </ActionDialog>
  );
}
