/** A member's part in one vote: the form while a ballot is due, then what became of each ballot. */
import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Problem } from 'voting-sdk/api/problem';
import type { Election } from 'voting-sdk/api/types';
import { contentOf, isHeldUp, isSettled, type SlotState } from 'voting-sdk/meeting/castings';
import type { Mandate, Standing } from 'voting-sdk/meeting/standing';
import { isDue } from '../../../services/elections';
import { BallotCode } from '../../../ui/BallotCode';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { BallotForm } from './BallotForm';
import { isLost, type Loss } from './losses';
import { useRefusalText, useUnsentText } from './parts';
import { loadSealCheck } from './preloading';
import { type Seat, useCastings } from './seat';

const SealCheck = lazy(loadSealCheck);

interface BallotsProps {
  seat: Seat;
  standing: Standing;
  vote: string;
  /** The vote's definition, while it is open. */
  election: Election | undefined;
  mandates: readonly Mandate[];
  losses: readonly Loss[];
  isByName: boolean;
}

export function Ballots({ seat, standing, vote, election, mandates, losses, isByName }: BallotsProps) {
  const t = useTranslations('phone.ballots');
  const box = useRef<HTMLDivElement>(null);
  const [isChanging, setChanging] = useState(false);
  const states = useCastings(seat).filter(
    ({ vote: of, state }) => of === vote && !(state.at === 'recorded' && isLost(losses, state.receipt)),
  );
  const isCasting = states.some(({ state }) => !isSettled(state));
  const isWaiting = states.some(({ state }) => isHeldUp(state));
  const recorded = states.filter(({ state }) => state.at === 'recorded');
  const isOpen = (mandate: Mandate): boolean => isDue(mandate) && !recorded.some(({ proxy }) => proxy === mandate.proxy);
  const renewable = mandates.filter((mandate) => election && !isOpen(mandate) && mandate.standing?.status === 'can-vote-again');
  const asked = mandates.filter((mandate) => isOpen(mandate) || (isChanging && renewable.includes(mandate)));

  // The button that had the focus is gone.
  useEffect(() => {
    if (isCasting) box.current?.focus();
  }, [isCasting]);

  const earlier = mandates.filter(({ proxy, voted }) => voted && !states.some((one) => one.proxy === proxy));
  const done = [...recorded, ...earlier.filter((one) => (one.for === undefined) === one.in_person)];
  const others = done.flatMap((one) => one.for ?? []).join(', ');
  const hasOwn = done.some((one) => one.for === undefined);
  const left = mandates.filter(isOpen);
  const leftFor = left.flatMap((one) => one.for ?? []).join(', ');
  return (
    <>
      <div ref={box} tabIndex={-1} className="outcome stack" role="status">
        {isWaiting && (
          <Notice tone="warning" title={t('heldUp')}>
            <p>{t('heldUpBody')}</p>
          </Notice>
        )}
        {isCasting && !isWaiting && !states.some(({ state }) => state.at === 'unknown' || state.at === 'unproven') && (
          <Notice title={t('casting')} />
        )}
        {states.map((one) => (
          <Trouble key={one.proxy} {...one} onCheckAgain={seat.castings.checkAgain} />
        ))}
        {done.length > 0 && !isCasting && left.length > 0 && (
          <Notice tone="warning" title={leftFor ? t('left', { names: leftFor }) : t('leftOwn')}>
            {hasOwn && <p>{t('ownCast')}</p>}
            {others && <p>{t('othersCast', { names: others })}</p>}
          </Notice>
        )}
        {done.length > 0 && !isCasting && left.length === 0 && (
          <Notice tone="success" title={hasOwn ? t('voted') : t('votedFor', { names: others })}>
            {hasOwn && others && <p>{t('alsoFor', { names: others })}</p>}
          </Notice>
        )}
        {mandates.map(({ proxy, instructed, for: name }) => instructed && name && <p key={proxy}>{t('instructed', { name })}</p>)}
        {earlier.map(
          (one) =>
            !done.includes(one) && <p key={one.proxy}>{one.for === undefined ? t('byProxy') : t('inPerson', { name: one.for })}</p>,
        )}
      </div>
      {/* It stays mounted, so that the choices are still there if the ballot cannot be sent. */}
      {election && asked.length > 0 && (
        <div hidden={isCasting}>
          <BallotForm
            election={election}
            mandates={asked}
            isByName={isByName}
            onCast={(ballots) => {
              seat.castings.cast(election, ballots, standing.key);
              setChanging(false);
            }}
          >
            {([ballot, another]) =>
              election.sealing &&
              !isCasting &&
              ballot &&
              !another && (
                <Suspense key={contentOf(election, ballot, standing.key)}>
                  <SealCheck castings={seat.castings} election={election} ballot={ballot} certified={standing.key} />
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

/** Says what is wrong with a ballot, if anything. */
function Trouble({ for: name, state, onCheckAgain }: SlotState & { onCheckAgain: () => void }) {
  const t = useTranslations();
  const [refusalText, unsentText] = [useRefusalText(), useUnsentText()];
  const text = state.at === 'unprepared' ? unsentText : refusalText;
  const reasonOf = (problem: Problem): string => {
    if (/^seal_(?!failed|no_key)/.test(problem.code)) return t('phone.ballots.unsafe');
    // The form is offered only while a vote is open, so it has closed since.
    return problem.code === 'wrong_phase' ? t('phone.problems.just_closed') : text(problem);
  };
  const whose = name !== undefined && <p>{t('phone.form.of', { name })}</p>;
  if (isHeldUp(state)) return null;
  switch (state.at) {
    case 'unprepared':
    case 'refused':
      return (
        <Notice tone="danger" title={t(state.at === 'refused' ? 'cast.refusedTitle' : 'phone.ballots.notSent')}>
          {whose}
          <p>{reasonOf(state.problem)}</p>
        </Notice>
      );
    case 'unknown':
      return (
        <Notice tone="warning" title={t(state.pending ? 'cast.pendingTitle' : 'cast.unknownTitle')}>
          {whose}
          <p>{t('cast.unknownBody')}</p>
          <Button busy={state.checking} onClick={onCheckAgain}>
            {t(state.checking ? 'cast.checking' : 'cast.checkAgain')}
          </Button>
        </Notice>
      );
    case 'unproven':
      return (
        <Notice tone="danger" title={t('cast.unprovenTitle')}>
          {whose}
          <p>{t('cast.unprovenBody')}</p>
          <BallotCode code={state.ballot.code} />
        </Notice>
      );
    default:
      return null;
  }
}
