/** The votes that are still to be called. */
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import type { Meeting, MeetingVote } from '../../meeting/api';
import { warns } from '../../meeting/SecrecyNotice';
import { ActionDialog } from '../ActionDialog';
import { AdminProblem } from '../AdminProblem';
import { agendaOf, canCall } from './agenda';
import { CancelVote } from './Cancel';
import { VoteWarning } from './Secrecy';
import { openVote, useAct, useRefresh } from './service';
import { useWarning } from './useWarning';
import { EditVote, VoteEditor } from './VoteEditor';

const NEW_VOTE = 'new';

export function AgendaList({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('chair.agenda');
  const [wanted, setWanted] = useState<string | null>(null);
  const votes = agendaOf(meeting);
  // Another chair may have opened or removed the vote meanwhile.
  const edited = votes.find(({ id, ahead }) => id === wanted && !ahead);
  const isEditing = wanted === NEW_VOTE || edited !== undefined;
  const leave = (): void => setWanted(null);
  return (
    <section className="stack" aria-labelledby="agenda">
      <h2 id="agenda" className="h3">
        {t('title')}
      </h2>
      {votes.length === 0 && !isEditing && <p className="muted">{t(meeting.phase === 'open' ? 'emptyInSession' : 'empty')}</p>}
      {votes.length > 0 && (
        <ol className="stack">
          {votes.map((vote) =>
            vote === edited ? (
              <li key={vote.id}>
                <EditVote meeting={meeting} vote={vote} onLeave={leave} />
              </li>
            ) : (
              <Item
                key={vote.id}
                meeting={meeting}
                vote={vote}
                isNextSecret={vote === votes.find(({ secret }) => secret)}
                onEdit={isEditing || vote.ahead ? undefined : () => setWanted(vote.id)}
              />
            ),
          )}
        </ol>
      )}
      {wanted === NEW_VOTE && <VoteEditor meeting={meeting} onLeave={leave} />}
      {!isEditing && (
        <div>
          <Button onClick={() => setWanted(NEW_VOTE)}>{t('add')}</Button>
        </div>
      )}
    </section>
  );
}

interface ItemProps {
  meeting: Meeting;
  vote: MeetingVote;
  /** Only the next secret vote has its warning in full, so that a long agenda does not repeat it. */
  isNextSecret: boolean;
  onEdit?: () => void;
}

function Item({ meeting, vote, isNextSecret, onEdit }: ItemProps) {
  const t = useTranslations('chair');
  const { id, phase } = meeting;
  const refresh = useRefresh(id);
  const calling = useAct(id, () => openVote(id, vote.id, false));
  const warning = useWarning(meeting, vote.secret ? { vote: vote.id } : null);
  const [isAsking, setIsAsking] = useState(false);
  const leave = (): void => setIsAsking(false);
  return (
    <li className="card stack-tight">
      <div className="spread">
        <div>
          <h3 className="check-step">{vote.title}</h3>
          <p className="small muted">
            {t(vote.secret ? 'voting.secret' : 'voting.named')}
            {vote.audience && ` · ${t('groups.only', { name: vote.audience })}`}
            {!isNextSecret && warns(warning) && ` · ${t('secrecy.mayReveal')}`}
            {vote.ahead && ` · ${t('agenda.isAhead', { count: vote.voted })}`}
          </p>
        </div>
        <div className="row">
          {phase === 'open' && (
            <Button
              aria-label={`${t('agenda.open')}: ${vote.title}`}
              busy={calling.isPending}
              aria-disabled={!canCall(meeting)}
              onClick={() => calling.mutate()}
            >
              {t('agenda.open')}
            </Button>
          )}
          {phase === 'scheduled' && !vote.ahead && (
            <Button aria-label={`${t('agenda.ahead')}: ${vote.title}`} onClick={() => setIsAsking(true)}>
              {t('agenda.ahead')}
            </Button>
          )}
          {onEdit && (
            <Button variant="quiet" aria-label={`${t('agenda.edit')}: ${vote.title}`} onClick={onEdit}>
              {t('agenda.edit')}
            </Button>
          )}
          <CancelVote id={id} vote={vote} />
        </div>
      </div>
      {isNextSecret && <VoteWarning meeting={meeting} vote={vote} warning={warning} />}
      {calling.error && <AdminProblem error={calling.error} />}
      {isAsking && (
        <ActionDialog
          title={t('agenda.aheadAsk')}
          action={t('agenda.ahead')}
          run={() => openVote(id, vote.id, true).then(refresh)}
          onDone={leave}
          onFailed={refresh}
          onLeave={leave}
        >
          <p>{t('agenda.aheadBody', { title: vote.title })}</p>
        </ActionDialog>
      )}
    </li>
  );
}
