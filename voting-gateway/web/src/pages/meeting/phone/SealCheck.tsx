/** Seals a secret ballot as soon as it is filled in, and shows its code. The member may then test the device instead of casting. */
import type { Castings, FilledBallot } from 'voting-sdk/vote/castings';
import { useTranslated } from '../../elections/useTranslated';
import { ChallengeOffer, SealTest } from '../../vote/sealed/SealedReview';
import { usePrepared } from '../../vote/useCastings';

/** A ranking changes with every tap, and only the last one is worth sealing. */
const PAUSE_MS = 250;

/** It keeps to the ballot that it was first given. Another one needs another `key`. */
export default function SealCheck({ castings, ballot }: { castings: Castings; ballot: FilledBallot }) {
  const election = useTranslated(ballot.election);
  const { cast, dispatch } = usePrepared(castings, ballot, PAUSE_MS);
  if (cast.at === 'prepared')
    return <ChallengeOffer ballot={cast.ballot} certified={null} onTest={() => dispatch({ type: 'test' })} />;
  if (cast.at !== 'opening' && cast.at !== 'tested') return null;
  return <SealTest election={election} cast={cast} onAgain={() => dispatch({ type: 'again' })} />;
}
