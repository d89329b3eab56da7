import { useMutation } from '@tanstack/react-query';
import { type ChangeEvent, type ReactNode, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { AdminProblem } from './AdminProblem';

interface ActionDialogProps<T> {
  title: string;
  /** The label of the confirm button. */
  action: string;
  run: () => Promise<T>;
  onDone: (answer: T) => void;
  /** Should refetch the election, because its phase may have changed. */
  onFailed: () => void;
  onLeave: () => void;
  /** Validates the input, shows any errors, and returns whether it is valid. */
  isReady?: () => boolean;
  /** Whether the server is known to refuse. The children then say why, and only the way back is offered. */
  isRefused?: boolean;
  children: ReactNode;
}

/** Asks for confirmation of an irreversible action, and runs it. */
export function ActionDialog<T = Election>({ title, action, run, onDone, onFailed, onLeave, isReady, isRefused, children }: ActionDialogProps<T>) {
  const t = useTranslations('admin.overview');
  const [open, setOpen] = useState(true);
  const acting = useMutation({ mutationFn: run, onSuccess: onDone, onError: onFailed });
  const leave = (): void => {
    if (acting.isPending) return;
    // Closing it first gives the focus back to the button that opened it.
    setOpen(false);
    setTimeout(onLeave);
  };
  return (
    <Dialog
      open={open}
      title={title}
      onDismiss={leave}
      actions={
        <>
          {!isRefused && (
            <Button variant="primary" busy={acting.isPending} onClick={() => (isReady?.() ?? true) && acting.mutate()}>
              {acting.isPending ? t('working') : action}
            </Button>
          )}
          <Button onClick={leave}>{t('back')}</Button>
        </>
      }
    >
      {children}
      {acting.error && <AdminProblem error={acting.error} />}
    </Dialog>
  );
}

/** A dialog's `Field` that must be filled in. `check` serves as `isReady`: it shows the error and focuses an empty field. */
export function useRequiredText(error: string) {
  const [value, setValue] = useState('');
  const [isMissing, setIsMissing] = useState(false);
  const inputRef = useRef<HTMLInputElement>(null);
  const text = value.trim();
  const check = (): boolean => {
    setIsMissing(text === '');
    if (text === '') inputRef.current?.focus();
    return text !== '';
  };
  const onChange = ({ target }: ChangeEvent<HTMLInputElement>): void => setValue(target.value);
  return { text, check, field: { value, inputRef, onChange, error: isMissing ? error : undefined } };
}
