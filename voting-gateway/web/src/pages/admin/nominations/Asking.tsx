import { type ReactNode, useState } from 'react';
import { Button } from '../../../ui/Button';
import { type Access, useAccess, useRefresh } from '../../nominations/service';
import { ActionDialog } from '../ActionDialog';

interface OpenerProps {
  label: string;
  /** Whom it is about, for screen readers. */
  about?: string;
  variant?: 'primary' | 'secondary' | 'quiet';
  className?: string;
  /** The dialog. It is made anew each time, so that its fields start empty. */
  children: (leave: () => void) => ReactNode;
}

/** A button that opens a dialog. */
export function Opener({ label, about, children, ...looks }: OpenerProps): ReactNode {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Button {...looks} aria-label={about && `${label}: ${about}`} onClick={() => setIsOpen(true)}>
        {label}
      </Button>
      {isOpen && children(() => setIsOpen(false))}
    </>
  );
}

interface ChangeDialogProps {
  title: string;
  action: string;
  run: (access: Access) => Promise<unknown>;
  isReady?: () => boolean;
  onLeave: () => void;
  /** The id of what takes the focus afterwards. The button that opened the dialog may be gone by then. */
  focusId?: string;
  children: ReactNode;
}

export const focusOn = (id: string): void => void setTimeout(() => document.getElementById(id)?.focus());

/** A dialog that changes the nominations, and loads them again. */
export function ChangeDialog({ run, focusId = 'nominations', onLeave, ...dialog }: ChangeDialogProps): ReactNode {
  const access = useAccess();
  const refresh = useRefresh();
  const done = (): void => {
    onLeave();
    focusOn(focusId);
  };
  return <ActionDialog {...dialog} run={() => run(access).then(refresh)} onDone={done} onFailed={refresh} onLeave={onLeave} />;
}
