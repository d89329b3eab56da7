/** An election's task list. The frame above it has the button for the next step. */
import { useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { hasFixedDates } from 'voting-sdk/api/dates';
import type { Election } from 'voting-sdk/api/types';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';
import { Skeleton } from '../../ui/Skeleton';
import { BothZones } from '../../ui/TimeText';
import { Turnout } from '../elections/Turnout';
import { CeremonyActions } from './CeremonyActions';
import { useIssueText } from './IssueList';
import { SummaryText } from './nominations/NominationsLink';
import { pathOf, TaskButton } from './TaskButton';
import { TrusteeLinks } from './TrusteeLinks';
import { mainActionOf, nextOf, type Note, type Task } from './tasks';
import { type LiveTurnout, useTasks } from './useTasks';
import { Visits } from './Visits';

export function TaskList({ election }: { election: Election }) {
  const t = useTranslations();
  const queries = useQueryClient();
  const { tasks, error, ...turnout } = useTasks(election);
  const refresh = (): void => void queries.invalidateQueries();
  if (tasks === undefined) return error ? <ProblemNotice error={error} onRetry={refresh} /> : <Skeleton blocks={3} />;
  const next = nextOf(tasks);
  const main = mainActionOf(tasks);
  const list = (shown: Task[]) => (
    <ol className="rows tasks">
      {shown.map((task) => (
        <Item key={task.name} task={task} isNext={task === next} hasMain={task === main?.task} election={election} {...turnout} onChanged={refresh} />
      ))}
    </ol>
  );
  const done = tasks.filter(({ state }) => state === 'done');
  return (
    <section className="stack" aria-label={t('admin.overview.steps')}>
      {next === undefined && (
        <Notice tone="success" title={t('admin.overview.allDone')}>
          <p>{t('admin.overview.keep')}</p>
        </Notice>
      )}
      {done.length > 0 && (
        <details className="more">
          <summary>{t('desk.stepsDone', { count: done.length, of: tasks.length })}</summary>
          {list(done)}
        </details>
      )}
      {next !== undefined && list(tasks.filter(({ state }) => state !== 'done'))}
    </section>
  );
}

interface ItemProps extends LiveTurnout {
  election: Election;
  task: Task;
  isNext: boolean;
  /** Whether its first action is the main one, which the frame shows. */
  hasMain: boolean;
  onChanged: () => void;
}

function Item({ task, isNext, hasMain, election, voted, roll, onChanged }: ItemProps) {
  const t = useTranslations('admin.tasks');
  const issueText = useIssueText();
  const { name, state, note, issues, actions } = task;
  const to = pathOf(task, election);
  const { sealing, phase } = election;
  const others = actions.slice(hasMain ? 1 : 0);
  let title = t(`names.${name === 'open' && phase === 'open' ? 'voting' : name}`);
  if (actions[0] === 'links') title = t('names.links');
  return (
    <li aria-current={isNext ? 'step' : undefined}>
      <div className="stack-tight">
        <div className="spread">
          <h2 className="task-name">{to ? <Link href={to}>{title}</Link> : title}</h2>
          <span className="small muted">{t(`states.${state}`)}</span>
        </div>
        {issues.map((issue) => (
          <p key={`${issue.question ?? ''} ${issue.code}`}>{issueText(issue)}</p>
        ))}
        {name === 'open' && phase === 'open' && <Turnout phase={phase} voted={voted} roll={roll} isOnlineOnly={!!election.paper} />}
        {task.nominations && <SummaryText summary={task.nominations} />}
        {note.textKey && <TaskDescription note={note} election={election} />}
        {name === 'key' && state !== 'done' && <Visits election={election} />}
        {actions[0] === 'trustees' && sealing && <TrusteeLinks title={election.title} sealing={sealing} />}
        {actions[0] === 'ceremony' && sealing && <CeremonyActions election={election} sealing={sealing} onChanged={onChanged} />}
        {others.length > 0 && (
          <div className="row">
            {others.map((action) => (
              <TaskButton key={action} action={action} task={task} election={election} />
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
