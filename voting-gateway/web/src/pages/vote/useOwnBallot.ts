import { useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect, useState } from 'react';
import type { Election } from 'voting-sdk/api/types';
import type { Casting, Castings } from 'voting-sdk/vote/castings';
import { Gateway } from 'voting-sdk/vote/gateway';
import type { CertifiedSealing } from 'voting-sdk/vote/sealed/certified';
import { publicApi } from '../../api/http';
import { gateway } from '../../services/gateway';
import { isKnownNetwork } from '../../services/network';
import { storeReceipt } from '../../services/receipts';
import { trustIn } from '../../services/trust';
import { wallet } from '../../services/wallet';
import { apiOf, createCastings } from './station';
import { useKeptGoing, useOtherTabs } from './useCastings';

interface OwnBallot {
  castings: Castings;
  /** The confirmed ballot that the page is about. A recorded one waits until nothing else needs saying. */
  casting: Casting | undefined;
  /** Whether what earlier visits have left has been taken up. */
  isReady: boolean;
  /** The verified key of a sealed election. */
  certified: CertifiedSealing | null;
}

/** A voter's own ballot in an ordinary election. Another person or election needs another `key`. */
export function useOwnBallot(accountId: string, { id, revote }: Election): OwnBallot {
  const queries = useQueryClient();
  const [certified, setCertified] = useState<CertifiedSealing | null>(null);
  const [castings] = useState(() =>
    createCastings({
      journal: `${accountId}.${id}`,
      boothFor: () => ({
        accountId,
        gateway: new Gateway(publicApi, apiOf(accountId), gateway.genesis),
        wallet,
        isKnownNetwork,
        hasNoKey: () => !queries.getQueryData<Election>(['election', id])?.my_key,
        ...trustIn(queries, id),
      }),
      onReceipt: (_, receipt) => storeReceipt(accountId, receipt),
      onSealed: setCertified,
    }),
  );
  const all = useKeptGoing(castings);

  const [isReady, setReady] = useState(false);
  useEffect(() => {
    void castings.resume([{ vote: id, proxy: 0 }]).then(() => setReady(true));
  }, [castings, id]);

  // To replace a ballot from another tab, this one must be numbered after it.
  const catchUp = useCallback(() => {
    if (revote === 'last-counts') void queries.invalidateQueries({ queryKey: ['election', id] });
  }, [queries, id, revote]);
  useOtherTabs(catchUp);

  return { castings, casting: all.find(({ state }) => state.at !== 'recorded') ?? all[0], isReady, certified };
}
