/** What a member must know of the ballots that they have confirmed and that are not recorded. */
import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { delayOf, type Failure, isFailure } from 'voting-sdk/vote/cast';
import type { Casting } from 'voting-sdk/vote/castings';
import { isolate } from '../../../ui/format';
import { FailureNotice, OpenNotice } from '../../vote/CastNotice';
import { useCastings } from '../../vote/useCastings';
import { useRefusalText, useUnsentText } from './parts';
import type { Seat } from './seat';

interface OutcomesProps {
  seat: Seat;
  /** Selects among the ballots that are not recorded. */
  only?: (casting: Casting) => boolean;
  /** Given if the notices stand apart from their votes, and so must name them. */
  votes?: readonly { id: string; title: string }[];
  /** The member's name. Given if the page is no longer theirs. */
  addressee?: string;
}

/** Ballots of which there is the same to say share a notice. */
function grouped(castings: readonly Casting[]): Casting[][] {
  const groups = new Map<string, Casting[]>();
  for (const casting of castings) {
    const { id, slot, state } = casting;
    const failure = isFailure(state) ? `${state.at} ${state.problem.code} ${state.problem.ballotHash}` : id;
    const key = `${slot.vote} ${delayOf(state) ?? failure}`;
    groups.set(key, [...(groups.get(key) ?? []), casting]);
  }
  return [...groups.values()];
}

function useReason(): (failure: Failure) => string {
  const t = useTranslations('phone');
  const refusalText = useRefusalText();
  const unsentText = useUnsentText();
  return ({ at, problem }) => {
    if (/^seal_(?!failed|no_key)/.test(problem.code)) return t('ballots.unsafe');
    // The form is offered only while a vote is open, so it has closed since.
    if (problem.code === 'wrong_phase') return t('problems.just_closed');
    return at === 'unsent' ? unsentText(problem) : refusalText(problem);
  };
}

export function Outcomes({ seat, only = () => true, votes, addressee }: OutcomesProps): ReactNode {
  const t = useTranslations();
  const reasonOf = useReason();
  const { castings } = seat;
  const shown = useCastings(castings).filter((one) => one.state.at !== 'recorded' && only(one));

  // A failure may come while the member is far down the page.
  const box = useRef<HTMLDivElement>(null);
  const failures = shown.filter(({ state }) => isFailure(state)).length;
  useEffect(() => {
    if (failures > 0) box.current?.focus();
  }, [failures]);

  const noticeOf = (group: Casting[]): ReactNode => {
    const [first] = group;
    if (!first) return null;
    const { id, slot, state } = first;
    const title = votes?.find((vote) => vote.id === slot.vote)?.title;
    const names = group.flatMap((one) => one.slot.for ?? []);
    const about = (
      <>
        {addressee && <p>{t('phone.ballots.addressee', { name: isolate(addressee) })}</p>}
        {title !== undefined && <p>{t('phone.ballots.concerns', { title: isolate(title) })}</p>}
        {names.length > 0 && names.length < group.length && <p>{t('phone.form.own')}</p>}
        {names.length > 0 && <p>{t('phone.form.of', { name: names.join(', ') })}</p>}
      </>
    );
    if (!isFailure(state)) {
      return (
        <OpenNotice key={id} state={state} onCheckAgain={castings.checkAgain}>
          {about}
        </OpenNotice>
      );
    }
    const dismiss = (): void => {
      for (const one of group) castings.dismiss(one.id);
      document.querySelector('h1')?.focus();
    };
    return (
      <FailureNotice key={id} failure={state} title={t('cast.refusedTitle')} reason={reasonOf(state)} onDismiss={dismiss}>
        {about}
      </FailureNotice>
    );
  };

  if (shown.length === 0) return null;
  return (
    <div ref={box} tabIndex={-1} className="outcome stack" role={failures > 0 ? 'status' : undefined}>
      {grouped(shown).map(noticeOf)}
    </div>
  );
}
