/** Seals a secret ballot as soon as it is filled in, and shows its code. The member may then test the device instead of casting. */
import { useEffect, useState, useSyncExternalStore } from 'react';
import type { Election } from 'voting-sdk/api/types';
import type { Castings, FilledBallot } from 'voting-sdk/meeting/castings';
import type { CastRun } from 'voting-sdk/vote/run';
import { useTranslated } from '../../elections/useTranslated';
import { ChallengeOffer, SealTest } from '../../vote/sealed/SealedReview';

/** A ranking changes with every tap, and only the last one is worth sealing. */
const PAUSE_MS = 250;

interface SealCheckProps {
  castings: Castings;
  election: Election;
  ballot: FilledBallot;
  /** The key in the member's standing. */
  certified: string | undefined;
}

/** It keeps to the ballot that it was first given. Another one needs another `key`. */
export default function SealCheck(props: SealCheckProps) {
  const [{ castings, election, ballot, certified }] = useState(props);
  const [run, setRun] = useState<CastRun>();
  useEffect(() => {
    let prepared: ReturnType<Castings['prepare']> | undefined;
    const timer = setTimeout(() => {
      prepared = castings.prepare(election, ballot, certified);
      setRun(prepared.run);
    }, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      prepared?.discard();
    };
  }, [castings, election, ballot, certified]);
  return run && <Offer election={election} run={run} />;
}

function Offer({ election: original, run }: { election: Election; run: CastRun }) {
  const election = useTranslated(original);
  const cast = useSyncExternalStore(run.subscribe, run.current);
  const test = (): void => run.dispatch({ type: 'test' });
  if (cast.at === 'prepared') return <ChallengeOffer ballot={cast.ballot} certified={null} onTest={test} />;
  if (cast.at !== 'opening' && cast.at !== 'tested') return null;
  return <SealTest election={election} cast={cast} onAgain={() => run.dispatch({ type: 'again' })} />;
}
