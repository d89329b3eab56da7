/** How pages follow their person's ballots. */
import { useEffect, useState, useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { type CastEvent, type CastState, isUnderWay } from 'voting-sdk/vote/cast';
import type { Casting, Castings, FilledBallot } from 'voting-sdk/vote/castings';
import { askBeforeLeaving } from '../../app/leavePrompt';
import { JOURNAL_PREFIX } from './station';

export const useCastings = (castings: Castings): readonly Casting[] => useSyncExternalStore(castings.subscribe, castings.current);

/** Calls `listener` whenever a ballot gets further in another tab. */
export function useOtherTabs(listener: () => void): void {
  useEffect(() => {
    const onStorage = ({ key }: StorageEvent): void => {
      if (key?.startsWith(JOURNAL_PREFIX)) listener();
    };
    addEventListener('storage', onStorage);
    return () => removeEventListener('storage', onStorage);
  }, [listener]);
}

/** Keeps the ballots going for as long as the component lives, and asks before the page is left while one depends on it. */
export function useKeptGoing(castings: Castings): readonly Casting[] {
  const all = useCastings(castings);
  const warning = useTranslations('cast')('leave');
  useOtherTabs(castings.checkAgain);
  useEffect(() => {
    addEventListener('online', castings.checkAgain);
    document.addEventListener('visibilitychange', castings.checkAgain);
    return () => {
      removeEventListener('online', castings.checkAgain);
      document.removeEventListener('visibilitychange', castings.checkAgain);
      castings.abandon();
    };
  }, [castings]);

  const isNeeded = all.some(({ state }) => isUnderWay(state));
  useEffect(() => {
    if (!isNeeded) return;
    const warn = (event: BeforeUnloadEvent): void => event.preventDefault();
    const stopAsking = askBeforeLeaving((go) => confirm(warning) && go());
    addEventListener('beforeunload', warn);
    return () => {
      stopAsking();
      removeEventListener('beforeunload', warn);
    };
  }, [isNeeded, warning]);
  return all;
}

export interface Prepared {
  cast: CastState;
  dispatch(event: CastEvent): void;
}

/** Signs a ballot ahead of the decision. It keeps to the ballot that it was first given: another one needs another `key`. */
export function usePrepared(castings: Castings, filled: FilledBallot, pauseMs = 0): Prepared {
  const [ballot] = useState(filled);
  const [prepared, setPrepared] = useState<Prepared>({ cast: { at: 'idle' }, dispatch: () => undefined });
  useEffect(() => {
    let stop = (): void => clearTimeout(timer);
    const timer = setTimeout(() => {
      const { run, discard } = castings.prepare(ballot);
      stop = discard;
      run.subscribe(() => setPrepared({ cast: run.current(), dispatch: run.dispatch }));
    }, pauseMs);
    return () => stop();
  }, [castings, ballot, pauseMs]);
  return prepared;
}
