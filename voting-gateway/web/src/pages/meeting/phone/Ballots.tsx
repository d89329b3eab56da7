/** A member's part in one vote: the form while a ballot is due, then what became of each ballot. */
import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { type Mandate, type Standing, underMandate } from 'voting-sdk/meeting/standing';
import { contentOf, type FilledBallot, isSettled } from 'voting-sdk/vote/castings';
import { isDue } from '../../../services/elections';
import { Button } from '../../../ui/Button';
import { useTranslated } from '../../elections/useTranslated';
import { LeftOutOfCount } from '../../vote/LeftOutOfCount';
import { useCastings } from '../../vote/useCastings';
import { withQuestions } from '../../vote/withQuestions';
import type { Marked } from './answers';
import { BallotForm } from './BallotForm';
import { isLost, type Loss } from './losses';
import { Outcomes } from './Outcomes';
import { loadSealCheck } from './preloading';
import { Recorded } from './Recorded';
import type { Seat } from './seat';

const SealCheck = lazy(loadSealCheck);

interface BallotsProps {
  seat: Seat;
  standing: Standing;
  vote: string;
  /** The vote's definition, if it has been fetched and the vote is not cancelled. */
  election: Election | undefined;
  /** Empty unless the vote is open. */
  mandates: readonly Mandate[];
  losses: readonly Loss[];
  isByName: boolean;
  /** False where the member's own ballot has pages of its own. */
  withOwn: boolean;
}

/** Failures are not shown here, because they lead the page. */
export function Ballots({ seat, standing, vote, election, mandates, losses, isByName, withOwn }: BallotsProps) {
  const t = useTranslations('phone.ballots');
  const box = useRef<HTMLDivElement>(null);
  const [isChanging, setChanging] = useState(false);
  const castings = useCastings(seat.castings).filter(({ slot }) => slot.vote === vote);
  const isCasting = !castings.every(isSettled);
  const isRecorded = ({ proxy }: Mandate): boolean =>
    castings.some(({ slot, state }) => slot.proxy === proxy && state.at === 'recorded' && !isLost(losses, state.receipt));
  const left = mandates.filter((mandate) => isDue(mandate) && !isRecorded(mandate));
  const renewable = mandates.filter(
    (mandate) => election && !left.includes(mandate) && mandate.standing?.status === 'can-vote-again',
  );
  const asked = mandates.filter((mandate) => left.includes(mandate) || (isChanging && renewable.includes(mandate)));
  // After a reload, only the mandates tell that the member has voted.
  const isDone = asked.length === 0 && (mandates.length > 0 || castings.some(({ state }) => state.at === 'recorded'));
  const paper = mandates.find((mandate) => mandate.for === undefined)?.standing?.paper;
  const paperCounts = paper !== undefined && paper !== 'set-aside';
  const contests = useTranslated(election)?.contests;

  // The button that had the focus is gone.
  useEffect(() => {
    if (isCasting) box.current?.focus();
  }, [isCasting]);

  const filled = (of: Election, { mandate, selections }: Marked): FilledBallot => ({
    slot: { vote, proxy: mandate.proxy, for: mandate.for },
    election: underMandate(of, mandate),
    selections,
    certified: standing.key,
  });
  return (
    <>
      <div ref={box} tabIndex={-1} className="outcome stack" role="status">
        <Outcomes seat={seat} only={(one) => one.slot.vote === vote && !isSettled(one)} />
        <Recorded seat={seat} vote={vote} rules={election} mandates={mandates} left={left} losses={losses} withOwn={withOwn} />
      </div>
      {/* A ballot that had to wait for the network was sent as it was, even if somebody on it had withdrawn meanwhile. */}
      {withOwn && election && isDone && (
        <LeftOutOfCount withdrawals={withQuestions(election.withdrawals, contests)} isCounted={!paperCounts} />
      )}
      {/* It stays mounted, so that the choices are still there if the ballot cannot be sent. */}
      {election && asked.length > 0 && (
        <div hidden={isCasting}>
          <BallotForm
            election={election}
            mandates={asked}
            optional={asked.filter((mandate) => !left.includes(mandate))}
            drafts={seat.drafts}
            isByName={isByName}
            onCast={(ballots) => {
              for (const ballot of ballots) seat.castings.cast(filled(election, ballot));
              setChanging(false);
            }}
          >
            {([ballot, another]) =>
              election.sealing &&
              !isCasting &&
              ballot &&
              !another && (
                <Suspense key={contentOf(filled(election, ballot))}>
                  <SealCheck castings={seat.castings} ballot={filled(election, ballot)} />
                </Suspense>
              )
            }
          </BallotForm>
        </div>
      )}
      {renewable.length > 0 && !isChanging && !isCasting && (
        <div>
          <Button onClick={() => setChanging(true)}>{t('again')}</Button>
        </div>
      )}
    </>
  );
}
