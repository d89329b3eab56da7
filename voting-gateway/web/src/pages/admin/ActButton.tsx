/** The buttons for an organiser's acts, and the confirmation that they share. */
import { useQueryClient } from '@tanstack/react-query';
import { type ComponentProps, createContext, type MouseEvent, type ReactNode, Suspense, useContext, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { useLocation } from 'wouter';
import { Button } from '../../ui/Button';
import { toast } from '../../ui/toasts';
import { type Act, ConfirmAct } from './ConfirmAct';
import { type Decision, DecisionDialog } from './decisions';
import { RemedyDialog } from './remedies';
import type { Remedy } from './remedies/RemedyDialog';

type Asked = Act | Remedy | Decision;

const AskContext = createContext<(act: Asked) => void>(() => undefined);

/**
 * Holds the dialog of the `ActButton`s inside it. A button goes when the phase changes, but its dialog must stay: it may have an error
 * to show, or a reason that is being typed.
 */
export function Acts({ election, voted, children }: { election: Election; voted: number; children: ReactNode }): ReactNode {
  const t = useTranslations('admin.overview');
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  const [asked, setAsked] = useState<Asked | null>(null);
  const { id } = election;
  const refresh = (): void => void queries.invalidateQueries();
  const leave = (): void => setAsked(null);
  const done = (act: Act, answer: Election): void => {
    setAsked(null);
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
    <AskContext value={setAsked}>
      {children}
      {asked === 'correct' || asked === 'replace' ? (
        <Suspense>
          <RemedyDialog remedy={asked} election={election} onLeave={leave} />
        </Suspense>
      ) : asked === 'finalRoll' || asked === 'tie' ? (
        <Suspense>
          <DecisionDialog decision={asked} election={election} onLeave={leave} />
        </Suspense>
      ) : (
        asked && <ConfirmAct act={asked} election={election} voted={voted} onDone={done} onFailed={refresh} onLeave={leave} />
      )}
    </AskContext>
  );
}

export function ActButton({
  act,
  ...look
}: { act: Asked } & Pick<ComponentProps<typeof Button>, 'variant' | 'className'>): ReactNode {
  const t = useTranslations('admin.overview');
  const ask = useContext(AskContext);
  const press = ({ currentTarget }: MouseEvent): void => {
    // The dialog gives the focus back to what had it, which must not be inside a closed menu.
    const menu = currentTarget.closest<HTMLDetailsElement>('details.menu');
    menu?.removeAttribute('open');
    menu?.querySelector('summary')?.focus();
    ask(act);
  };
  return (
    <Button {...look} onClick={press}>
      {t(act)}
    </Button>
  );
}
