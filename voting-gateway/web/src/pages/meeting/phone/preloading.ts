/**
 * The code that a member needs only once a vote opens. It loads after the page, but long before it is used: some browsers never
 * repeat an import that has failed, so a short outage at the wrong moment would leave the page unable to vote.
 */
import { useEffect } from 'react';
import { reloadWhenOnline } from '../../../app/reload';
import { loadTexts, withTexts } from '../../../i18n/sections';
import { chosenLocale } from '../../../preferences';

export const loadSealCheck = () => withTexts('sealed', () => import('./SealCheck'));
export const loadVoteResult = async () => ({ default: (await import('../VoteResult')).VoteResult });

const loadAll = () =>
  Promise.all([
    loadSealCheck(),
    import('../../vote/sealed/voting'),
    loadVoteResult(),
    loadTexts('result', chosenLocale()),
    // A correction may come at any moment.
    import('../../questions/Extra'),
    import('../../mistakes/Remarks'),
    import('../../mistakes/OptionCorrections'),
    loadTexts('questions', chosenLocale()),
    loadTexts('mistakes', chosenLocale()),
    // The SDK imports these when it signs a ballot or checks a receipt.
    import('voting-sdk/vote/open'),
    import('voting-sdk/ballot/definition'),
    import('voting-sdk/ballot/receipt'),
    import('voting-sdk/ballot/strict'),
  ]);

/** Loads all of it. If that fails, it reloads the page as soon as the gateway answers and no ballot is unsent. */
export function usePreloading(isNeeded = true): void {
  useEffect(() => {
    if (!isNeeded) return;
    const reloading = loadAll().then(
      () => undefined,
      () => reloadWhenOnline(),
    );
    return () => void reloading.then((cancel) => cancel?.());
  }, [isNeeded]);
}
