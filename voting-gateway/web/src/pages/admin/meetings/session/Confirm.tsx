import type { ReactNode } from 'react';
import { ActionDialog } from '../../ActionDialog';
import { useRefresh } from '../service';

interface ConfirmProps {
  /** The meeting's id. */
  id: string;
  title: string;
  action: string;
  run: () => Promise<unknown>;
  isReady?: () => boolean;
  isRefused?: boolean;
  onLeave: () => void;
  children: ReactNode;
}

/** Asks before a step of the meeting, and stays until the page shows what came of it. */
export function Confirm({ id, run, ...rest }: ConfirmProps) {
  const refresh = useRefresh(id);
  return <ActionDialog {...rest} run={() => run().then(refresh)} onDone={rest.onLeave} onFailed={refresh} />;
}
