import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useState } from 'react';
import { electionQuery } from '../../services/elections';
import { postTrusteeStep } from '../../services/sealing';
import { getSecrecy } from '../../services/secrecy';
import type { KeeperClient } from './client';
import { historyOf } from './device';
import { type Activity, type Review, Shift } from './duty';
import { engineFor } from './engines';
import { lineOf } from './posting';
import type { CeremonyStatus } from './tasks';
import { turnsQuery } from './turns';

export type ShiftState = Activity | { at: 'failed'; error: unknown };

const STARTING: Activity = { at: 'working', stage: 'verify', done: 0, of: 0 };

/** Does the trustee's work after the close for as long as the component is mounted. */
export function useShift(status: CeremonyStatus, keeper: KeeperClient, onReview: (review: Review) => void): ShiftState {
  const queries = useQueryClient();
  const [state, setState] = useState<ShiftState>(STARTING);

  const start = useEffectEvent(() => {
    const { id, sealing } = status.definition;
    const stop = new AbortController();
    const engine = engineFor(status, keeper);
    const refresh = () => queries.invalidateQueries({ queryKey: electionQuery(id).queryKey });
    const shift = new Shift({
      engine,
      line: lineOf((entry) => postTrusteeStep(id, entry), stop.signal),
      history: historyOf(id),
      least: sealing?.min_ballots ?? 1,
      async turn() {
        const { due } = await queries.fetchQuery({ ...turnsQuery(id), staleTime: 0, retry: false });
        const duty = due.find(({ trustee }) => trustee === status.number)?.duty;
        return duty === 'mix' || duty === 'decrypt' ? duty : null;
      },
      async isWithdrawalPending() {
        // Only trustees are told. A cached answer may be from before this page showed the key.
        await keeper.identify(id);
        return (await getSecrecy(id)).withdrawal_pending ?? false;
      },
      onActivity: setState,
      onReview,
      onSent: refresh,
    });
    shift.run().catch(async (error: unknown) => {
      if (stop.signal.aborted) return;
      // Others may have finished meanwhile, which hides the bundle of a result that is held back. That is no cause for alarm.
      await refresh();
      setState({ at: 'failed', error });
    });
    return () => {
      stop.abort();
      engine.release();
    };
  });
  useEffect(() => start(), []);
  return state;
}
