/** The button for an act of an organiser, with its confirmation. */
import { useQueryClient } from '@tanstack/react-query';
import { type ComponentProps, type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { useLocation } from 'wouter';
import { Button } from '../../ui/Button';
import { toast } from '../../ui/toasts';
import { type Act, ConfirmAct } from './ConfirmAct';

interface ActButtonProps extends Pick<ComponentProps<typeof Button>, 'variant' | 'className'> {
  act: Act;
  election: Election;
  /** The live turnout, where the act's dialog shows it. */
  voted?: number;
}

export function ActButton({ act, election, voted = election.voted, ...look }: ActButtonProps): ReactNode {
  const t = useTranslations('admin.overview');
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  const [isAsking, setIsAsking] = useState(false);
  const { id } = election;
  const refresh = (): void => void queries.invalidateQueries();
  const done = (_: Act, answer: Election): void => {
    setIsAsking(false);
    toast(t(act === 'certify' ? 'done.publish' : `done.${act}`));
    if (act === 'delete') {
      navigate(election.meeting ? '/app/admin/meetings' : '/app/admin/elections');
      queries.removeQueries({ queryKey: ['election', id] });
      void queries.invalidateQueries({ queryKey: ['elections'] });
      return;
    }
    queries.setQueryData(['election', id], answer);
    refresh();
  };
  return (
    <>
      <Button {...look} onClick={() => setIsAsking(true)}>
        {t(act)}
      </Button>
      {isAsking && <ConfirmAct act={act} election={election} voted={voted} onDone={done} onFailed={refresh} onLeave={() => setIsAsking(false)} />}
    </>
  );
}
