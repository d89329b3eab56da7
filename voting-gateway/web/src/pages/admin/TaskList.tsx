/** An election's task list, with a button for the next step. */
import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link, useLocation } from 'wouter';
import { hasFixedDates } from 'voting-sdk/api/dates';
import type { Election } from 'voting-sdk/api/types';
import { secrecyQuery } from '../../services/secrecy';
import { Button, ButtonLink } from '../../ui/Button';
import { formatDateTime, localZone } from '../../ui/format';
import { useNow, useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { BothZones } from '../../ui/TimeText';
import { toast } from '../../ui/toasts';
import { Turnout } from '../elections/Turnout';
import { mailingsQuery } from '../mail/service';
import { hasTrustees } from '../sealed/sealing';
import { AdminProblem } from './AdminProblem';
import { ConfirmAct, type Act } from './ConfirmAct';
import { CeremonyActions } from './CeremonyActions';
import { publishIssues } from './checklist';
import { draftFrom, isChangeable } from './draft';
import { useIssueText } from './IssueList';
import { audiencesQuery, noteLetters, reachQuery } from './service';
import { TrusteeLinks } from './TrusteeLinks';
import { nextOf, tasksOf, type TaskAction, type Note, type Task } from './tasks';
import { isWeighted } from './useRollFacts';
import { Visits } from './Visits';

/** Mail is sent and bounces in the background, so poll for it. */
const POLL_MS = 5_000;

/** The secondary actions of each phase. */
const SECONDARY_ACTS: Record<string, Act[]> = {
  draft: ['delete'],
  ready: ['delete'],
  scheduled: ['prolong', 'cancel'],
  open: ['prolong', 'cancel'],
  closed: ['cancel'],
};

interface TaskListProps {
  election: Election;
  voted: number;
  roll: number;
}

export function TaskList({ election, voted, roll }: TaskListProps) {
  const t = useTranslations('admin.overview');
  const queries = useQueryClient();
  const now = useNow(30_000);
  const [, navigate] = useLocation();
  const [pendingAct, setPendingAct] = useState<Act | null>(null);
  const { id, phase } = election;
  const reach = useQuery({ ...reachQuery(id), refetchInterval: POLL_MS });
  const mails = useQuery({ ...mailingsQuery(id), refetchInterval: POLL_MS });
  const { data: secrecy } = useQuery({ ...secrecyQuery(election), enabled: hasTrustees(election), placeholderData: keepPreviousData });
  const { data: audiences } = useQuery(audiencesQuery(isChangeable(election) ? election : null));
  const refresh = (): void => void queries.invalidateQueries();
  const done = (act: Act, answer: Election): void => {
    setPendingAct(null);
    if (act === 'delete') {
      navigate('/app/admin');
      queries.removeQueries({ queryKey: ['election', id] });
      void queries.invalidateQueries({ queryKey: ['elections'] });
      toast(t('done.delete'));
      return;
    }
    queries.setQueryData(['election', id], answer);
    refresh();
    toast(t(act === 'certify' ? 'done.publish' : `done.${act}`));
  };
  return (
    <section className="stack" aria-label={t('steps')}>
      <Loaded query={reach} blocks={3}>
        {(reach) => (
          <Loaded query={mails} blocks={3}>
            {(mails) => {
              const onRoll = reach.by_mail + reach.by_letter + reach.own_key;
              const issues = isChangeable(election) ? publishIssues(draftFrom(election, localZone()), now, { onRoll, isWeighted: isWeighted(election), waiting: false, audiences }) : [];
              const tasks = tasksOf({ election, secrecy, voted, roll, reach, mails, issues, now });
              const next = nextOf(tasks);
              return (
                <>
                  {next === undefined && (
                    <Notice tone="success" title={t('allDone')}>
                      <p>{t('keep')}</p>
                    </Notice>
                  )}
                  <ol className="timeline">
                    {tasks.map((task) => (
                      <Item key={task.name} task={task} isNext={task === next} election={election} voted={voted} roll={roll} onAsk={setPendingAct} onChanged={refresh} />
                    ))}
                  </ol>
                </>
              );
            }}
          </Loaded>
        )}
      </Loaded>
      <div className="row">
        {SECONDARY_ACTS[phase]?.filter((act) => act !== 'prolong' || hasFixedDates(election)).map((act) => (
          <Button key={act} variant="quiet" className={act === 'prolong' ? undefined : 'danger-text'} onClick={() => setPendingAct(act)}>
            {t(act)}
          </Button>
        ))}
      </div>
      {pendingAct && <ConfirmAct act={pendingAct} election={election} voted={voted} onDone={done} onFailed={refresh} onLeave={() => setPendingAct(null)} />}
    </section>
  );
}

interface ItemProps extends TaskListProps {
  task: Task;
  isNext: boolean;
  onAsk: (act: Act) => void;
  onChanged: () => void;
}

function Item({ task, isNext, election, voted, roll, onAsk, onChanged }: ItemProps) {
  const t = useTranslations('admin.tasks');
  const issueText = useIssueText();
  const { name, state, note, issues, actions } = task;
  const to = pathOf(task, election);
  const { sealing, phase } = election;
  return (
    <li className={state === 'done' ? 'is-done' : undefined} aria-current={isNext ? 'step' : undefined}>
      <div className={isNext ? 'start stack' : 'stack-tight'}>
        <div className="spread">
          <h2 className="check-step">{to ? <Link href={to}>{t(`names.${name}`)}</Link> : t(`names.${name}`)}</h2>
          <span className="small muted">{t(`states.${state}`)}</span>
        </div>
        {issues.map((issue) => (
          <p key={`${issue.question ?? ''} ${issue.code}`}>{issueText(issue)}</p>
        ))}
        {name === 'open' && phase === 'open' && <Turnout phase={phase} voted={voted} roll={roll} isOnlineOnly={!!election.paper} />}
        {note.textKey && <TaskDescription note={note} election={election} />}
        {name === 'key' && state !== 'done' && <Visits election={election} />}
        {actions[0] === 'trustees' && sealing && <TrusteeLinks title={election.title} sealing={sealing} />}
        {actions[0] === 'ceremony' && sealing && <CeremonyActions election={election} sealing={sealing} onChanged={onChanged} />}
        {actions.length > 0 && (
          <div className="row">
            {actions.map((action, place) => (
              <ActionButton key={action} action={action} isFirst={isNext && place === 0} task={task} election={election} onAsk={onAsk} />
            ))}
          </div>
        )}
      </div>
    </li>
  );
}

/** The description of a task. */
function TaskDescription({ note: { textKey, at, ...counts }, election }: { note: Note; election: Election }) {
  const t = useTranslations();
  const region = useRegion();
  if (textKey === undefined) return null;
  if (textKey !== 'dates') return <p>{t(`admin.tasks.say.${textKey}`, { count: 0, of: 0, rest: 0, ...counts, at: at ? formatDateTime(at, region) : '' })}</p>;
  if (!hasFixedDates(election)) return <p>{t('admin.tasks.say.byHand')}</p>;
  return (
    <>
      <p>
        {t('election.opens')}: <BothZones iso={election.start_date} />
      </p>
      <p>
        {t('election.closes')}: <BothZones iso={election.closes_at} />
      </p>
    </>
  );
}

const STEPS = { questions: 'questions', dates: 'dates', voters: 'voters' } as const;

/** Returns the path of a task's page, if it has one. */
function pathOf({ name, state, issues }: Pick<Task, 'name' | 'state' | 'issues'>, election: Pick<Election, 'id' | 'phase'>): string | null {
  const { id, phase } = election;
  if (name in STEPS) return isChangeable(election) ? `/app/admin/${id}/edit?step=${issues[0]?.step ?? name}` : null;
  if (state === 'later') return null;
  if (name === 'invite' || name === 'tell') return `/app/admin/${id}/mail`;
  if (name === 'letters' || name === 'paper') return `/app/admin/${id}/${name}`;
  return name === 'result' && phase === 'published' ? `/app/elections/${id}/result` : null;
}

interface ActionButtonProps {
  action: TaskAction;
  isFirst: boolean;
  task: Task;
  election: Election;
  onAsk: (act: Act) => void;
}

function ActionButton({ action, isFirst, task, election, onAsk }: ActionButtonProps) {
  const t = useTranslations('admin');
  const base = `/app/admin/${election.id}`;
  const look = isFirst ? ({ variant: 'primary', large: true } as const) : {};
  switch (action) {
    case 'trustees':
    case 'ceremony':
      return null;
    case 'open':
    case 'close':
    case 'certify':
    case 'publish':
      return (
        <Button {...look} onClick={() => onAsk(action)}>
          {t(`overview.${action}`)}
        </Button>
      );
    case 'lettersOut':
    case 'lettersBack':
      return <LettersButton id={election.id} out={action === 'lettersOut'} />;
    case 'edit':
      return (
        <ButtonLink to={pathOf(task, election) ?? `${base}/edit`} {...look}>
          {t('overview.edit')}
        </ButtonLink>
      );
    case 'paper':
    case 'ballots':
      return (
        <ButtonLink to={`${base}/paper${action === 'ballots' ? '/ballots' : ''}`} {...look}>
          {t(`tasks.deeds.${action}`)}
        </ButtonLink>
      );
    case 'check':
      return (
        <ButtonLink to={`${base}/edit?step=check`} {...look}>
          {t('tasks.deeds.check')}
        </ButtonLink>
      );
    default:
      return (
        // A reminder is optional, so it never gets the primary style.
        <ButtonLink to={`${base}/${action === 'letters' ? 'letters' : 'mail'}`} {...(action === 'remind' ? {} : look)}>
          {t(`tasks.deeds.${action}`)}
        </ButtonLink>
      );
  }
}

/** Lets the organiser record that the letters were posted. */
function LettersButton({ id, out }: { id: string; out: boolean }) {
  const t = useTranslations('admin.tasks.deeds');
  const queries = useQueryClient();
  const noting = useMutation({ mutationFn: () => noteLetters(id, out), onSuccess: (reach) => queries.setQueryData(reachQuery(id).queryKey, reach) });
  const note = (): void => void (noting.isPending || noting.mutate());
  return (
    <>
      {out ? (
        <Button busy={noting.isPending} onClick={note}>
          {t('lettersOut')}
        </Button>
      ) : (
        <button type="button" className="link-button" onClick={note}>
          {t('lettersBack')}
        </button>
      )}
      {noting.error && <AdminProblem error={noting.error} />}
    </>
  );
}
