import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { useLocation } from 'wouter';
import { ButtonLink } from '../../../ui/Button';
import { useErasedAt } from '../../erasure/service';
import { TaskButton } from '../TaskButton';
import { mainActionOf } from '../tasks';
import { useTasks } from '../useTasks';

/** The one main action of an election. */
export function MainAction({ election }: { election: Election }): ReactNode {
  const isErased = useErasedAt(election) !== undefined;
  if (isCancelled(election.phase)) return null;
  return isErased ? <SeeResult election={election} /> : <NextTask election={election} />;
}

function NextTask({ election }: { election: Election }): ReactNode {
  const t = useTranslations('desk');
  const [location] = useLocation();
  const { tasks } = useTasks(election);
  if (tasks === undefined) return null;
  const main = mainActionOf(tasks);
  if (main === undefined) return <SeeResult election={election} />;
  const overview = `/app/admin/${election.id}`;
  // The trustees' steps need more than a button, so the task list has them.
  if (main.action === 'trustees' || main.action === 'ceremony') {
    return (
      location !== overview && (
        <ButtonLink to={overview} variant="primary">
          {t('toNextStep')}
        </ButtonLink>
      )
    );
  }
  return <TaskButton {...main} election={election} isMain />;
}

function SeeResult({ election: { id, phase } }: { election: Election }): ReactNode {
  const t = useTranslations('desk');
  return (
    phase === 'published' && (
      <ButtonLink to={`/app/elections/${id}/result`} variant="primary">
        {t('seeResult')}
      </ButtonLink>
    )
  );
}
