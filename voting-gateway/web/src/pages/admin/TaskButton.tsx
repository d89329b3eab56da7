/** The button or link for one action of a task. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Button, ButtonLink } from '../../ui/Button';
import { ActButton } from './ActButton';
import { AdminProblem } from './AdminProblem';
import { isChangeable } from './draft';
import { noteLetters, reachQuery } from './service';
import type { Task, TaskAction } from './tasks';

const EDITED = ['questions', 'dates', 'voters'];

/** Returns the path of a task's page, if it has one. */
export function pathOf({ name, state, issues, actions }: Task, election: Pick<Election, 'id' | 'phase'>): string | null {
  const base = `/app/admin/${election.id}`;
  if (EDITED.includes(name) && isChangeable(election)) return `${base}/edit?step=${issues[0]?.step ?? name}`;
  if (name === 'questions') return `${base}/ballot`;
  if (name === 'voters' || name === 'nominations') return `${base}/${name}`;
  if (state === 'later') return null;
  if (name === 'finalRoll') return `${base}/voters`;
  if (name === 'invite' || name === 'tell') return `${base}/mail`;
  if (actions[0] === 'links') return `${base}/links`;
  if (name === 'letters' || name === 'paper') return `${base}/${name}`;
  return name === 'result' ? `${base}/result` : null;
}

interface TaskButtonProps {
  action: TaskAction;
  task: Task;
  election: Election;
  isMain?: boolean;
}

export function TaskButton({ action, task, election, isMain = false }: TaskButtonProps): ReactNode {
  const t = useTranslations('admin');
  const base = `/app/admin/${election.id}`;
  const variant = isMain ? 'primary' : 'secondary';
  switch (action) {
    case 'trustees':
    case 'ceremony':
      return null;
    case 'open':
    case 'close':
    case 'finalRoll':
    case 'tie':
    case 'certify':
    case 'publish':
      return <ActButton act={action} variant={variant} />;
    case 'lettersOut':
    case 'lettersBack':
      return <LettersButton id={election.id} out={action === 'lettersOut'} />;
    case 'nominations':
      return (
        <ButtonLink to={`${base}/nominations`} variant={variant}>
          {t(`nominations.deeds.${task.nominations?.step ?? 'wait'}`)}
        </ButtonLink>
      );
    case 'edit':
      return (
        <ButtonLink to={pathOf(task, election) ?? `${base}/edit`} variant={variant}>
          {t('overview.edit')}
        </ButtonLink>
      );
    default:
      return (
        <ButtonLink to={base + PAGES[action]} variant={variant}>
          {t(`tasks.deeds.${action}`)}
        </ButtonLink>
      );
  }
}

const PAGES = {
  check: '/edit?step=check',
  write: '/mail',
  remind: '/mail?kind=reminder',
  letters: '/letters',
  links: '/links',
  paper: '/paper',
  ballots: '/paper/ballots',
} as const;

/** Lets the organiser record that the letters were posted. */
export function LettersButton({ id, out }: { id: string; out: boolean }): ReactNode {
  const t = useTranslations('admin.tasks.deeds');
  const queries = useQueryClient();
  const noting = useMutation({
    mutationFn: () => noteLetters(id, out),
    onSuccess: (reach) => queries.setQueryData(reachQuery(id).queryKey, reach),
  });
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
