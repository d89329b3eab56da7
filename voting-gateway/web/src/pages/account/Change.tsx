/** A button whose dialog makes one change to the account. */
import { useQueryClient } from '@tanstack/react-query';
import { useState, type FormEvent, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { ProblemNotice } from '../../ui/problems';
import { toast } from '../../ui/toasts';
import { useAttempt } from '../signIn/attempt';

interface ChangeProps<T> {
  /** The dialog's title, and the button's accessible name. */
  title: string;
  /** The button's text, if it is shorter than the title. */
  label?: string;
  /** The label of the submit button. */
  action: string;
  isMain?: boolean;
  isReady?: boolean;
  /** Prepares the dialog's content. */
  onOpen?: () => unknown;
  run: () => Promise<T>;
  /** The message after success. */
  done?: string;
  onDone?: (answer: T) => void;
  children: ReactNode;
}

export function Change<T>({ title, label = title, action, isMain = false, isReady = true, onOpen, run, done, onDone, children }: ChangeProps<T>) {
  const t = useTranslations('common');
  const queries = useQueryClient();
  const [isOpen, setOpen] = useState(false);
  const [opening, changing] = [useAttempt(), useAttempt()];

  const open = async (): Promise<void> => {
    await onOpen?.();
    changing.setProblem(null);
    setOpen(true);
  };
  const change = async (): Promise<void> => {
    // Refetch everything: a first factor also releases roles. A failure may mean that the page is out of date.
    const answer = await run().finally(() => void queries.invalidateQueries());
    setOpen(false);
    if (done) toast(done);
    onDone?.(answer);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (isReady) changing.run(change);
  };

  return (
    <>
      <Button variant={isMain ? 'primary' : 'secondary'} aria-label={label === title ? undefined : title} busy={opening.busy} onClick={() => opening.run(open)}>
        {label}
      </Button>
      {opening.problem && <ProblemNotice error={opening.problem} urgent />}
      <Dialog open={isOpen} title={title} onDismiss={() => setOpen(false)}>
        <form className="stack" onSubmit={submit}>
          {children}
          {changing.problem && <ProblemNotice error={changing.problem} urgent />}
          <div className="dialog-actions">
            <Button type="submit" variant="primary" busy={changing.busy || !isReady}>
              {action}
            </Button>
            <Button onClick={() => setOpen(false)}>{t('cancel')}</Button>
          </div>
        </form>
      </Dialog>
    </>
  );
}
