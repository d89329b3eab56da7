import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import type { Election } from 'voting-sdk/api/types';
import type { Selection } from 'voting-sdk/ballot/ballot';
import type { CastState } from 'voting-sdk/vote/cast';
import { createCasting } from 'voting-sdk/vote/casting';
import type { CastRun } from 'voting-sdk/vote/run';
import type { CertifiedSealing } from 'voting-sdk/vote/sealed/certified';
import { gateway } from '../../services/gateway';
import { isKnownNetwork } from '../../services/network';
import { storeReceipt } from '../../services/receipts';
import { trustIn } from '../../services/trust';
import { wallet } from '../../services/wallet';

interface Casting {
  cast: CastState;
  run: CastRun;
  /** Whether the lookup of a pending ballot has finished. */
  ready: boolean;
  /** The verified key of a sealed election. */
  certified: CertifiedSealing | null;
}

/** Casts a ballot in one election. Resumes a ballot that was pending when the page was left. */
export function useCast(accountId: string, election: Election, selections: () => Selection[], forget: () => void): Casting {
  const queries = useQueryClient();
  // The run outlives renders, and needs their latest values.
  const latest = useMemo(() => ({ election, selections, forget }), []);
  Object.assign(latest, { election, selections, forget });

  const [certified, setCertified] = useState<CertifiedSealing | null>(null);

  const { run, forget: forgetSealed } = useMemo(() => {
    return createCasting(
      { accountId, gateway, wallet, isKnownNetwork, ...trustIn(queries, election.id) },
      {
        election: () => latest.election,
        selections: () => latest.selections(),
        sealedVoting: async (booth) => (await import('./sealed/voting')).sealedVoting(booth),
        onSealed: setCertified,
        onConfirmed: () => latest.forget(),
        onReceipt: (receipt) => storeReceipt(accountId, receipt),
      },
    );
  }, [accountId, election.id, queries, latest]);

  const [ready, setReady] = useState(false);
  useEffect(() => {
    let current = true;
    void wallet.pending.load(accountId, election.id).catch(() => null).then((ballot) => {
      if (!current) return;
      if (ballot) run.dispatch({ type: 'resume', ballot });
      setReady(true);
    });
    const online = (): void => run.dispatch({ type: 'checkAgain' });
    addEventListener('online', online);
    return () => {
      current = false;
      removeEventListener('online', online);
      run.stop();
      forgetSealed();
    };
  }, [accountId, election.id, run, forgetSealed]);

  return { cast: useSyncExternalStore(run.subscribe, run.current), run, ready, certified };
}
