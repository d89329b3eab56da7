import type { ReactNode } from 'react';
import { Button } from '../../ui/Button';

interface ConfirmButtonsProps {
  confirm: string;
  back: string;
  /** What confirming starts. */
  mutation: { isPending: boolean; mutate: () => void };
  onBack: () => void;
}

/** The `actions` of a dialog that asks before it changes something. */
export function ConfirmButtons({ confirm, back, mutation, onBack }: ConfirmButtonsProps): ReactNode {
  return (
    <>
      <Button variant="primary" busy={mutation.isPending} onClick={() => mutation.mutate()}>
        {confirm}
      </Button>
      <Button onClick={onBack}>{back}</Button>
    </>
  );
}
