/** All the questions of a vote on one page, for a member and those whom they represent. A choice and a press cast them. */
import { type FormEvent, type ReactNode, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import type { Election } from 'voting-sdk/api/types';
import type { FilledBallot } from 'voting-sdk/meeting/castings';
import type { Mandate } from 'voting-sdk/meeting/standing';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { linked, QuestionTerms, Ruled, Wording } from '../../elections/Extras';
import { Secrecy } from '../../elections/Secrecy';
import { useTranslated } from '../../elections/useTranslated';
import { ContestField } from '../../vote/ContestField';
import { draw } from '../../vote/optionOrder';
import { needsSubtitles } from '../titles';
import { type Answers, asks, ballotsOf, draftIn, fieldOf, issueIn, sheetsOf } from './answers';
import { useIsSettling } from './useIsSettling';

interface BallotFormProps {
  election: Election;
  mandates: readonly Mandate[];
  /** Whether an open vote lists its voters' names, as in a meeting. */
  isByName: boolean;
  onCast: (ballots: FilledBallot[]) => void;
  /** Shown below the button as soon as the ballots are filled in. */
  children: (ballots: FilledBallot[]) => ReactNode;
}

export function BallotForm({ election: original, mandates, isByName, onCast, children }: BallotFormProps) {
  const election = useTranslated(original);
  const t = useTranslations('phone.form');
  const form = useRef<HTMLFormElement>(null);
  const [answers, setAnswers] = useState<Answers>({});
  const [isSame, setSame] = useState(true);
  const [isChecked, setChecked] = useState(false);
  const [orders] = useState(() => original.contests.map((contest) => contest.order === 'drawn' && { shown: draw(contest) }));
  const contests = currentContests(election).map((contest, place) => ({ ...contest, ...orders[place] }));
  const isSettling = useIsSettling(original.id);
  const isSeveral = mandates.length > 1;
  const sheets = sheetsOf(mandates, isSame && isSeveral);
  const ballots = ballotsOf(contests, sheets, answers);
  const others = mandates.flatMap((mandate) => mandate.for ?? []);
  const showsNames = isByName && !election.sealing;

  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setChecked(ballots === null);
    if (ballots) {
      onCast(ballots);
      return;
    }
    // Focus after the error has rendered, so that screen readers read it with the question.
    requestAnimationFrame(() =>
      form.current?.querySelector<HTMLElement>('.has-issue input, .has-issue select, .has-issue button')?.focus(),
    );
  };

  return (
    <div className="stack" style={isSettling ? { pointerEvents: 'none' } : undefined}>
      <form ref={form} className="stack" noValidate onSubmit={submit}>
        {election.description && <p>{linked(election.description)}</p>}
        {/* A warning must come before the button that casts. */}
        {election.weights_may_reveal && <Secrecy election={election} />}
        {showsNames && (
          <Notice tone="warning" title={t('byName')}>
            <p>{t('byNameBody')}</p>
          </Notice>
        )}
        {others.length > 0 && (
          <p>{t(others.length < mandates.length ? 'forSelfAnd' : 'forOthers', { names: others.join(', ') })}</p>
        )}
        {isSeveral && (
          <label className="check">
            <input type="checkbox" checked={isSame} onChange={(event) => setSame(event.target.checked)} />
            {t('same')}
          </label>
        )}
        {sheets.map((sheet, at) => {
          const name = sheet.mandates[0]?.for;
          const whose = sheets.length > 1 ? (name === undefined ? t('own') : t('of', { name })) : undefined;
          return (
            <section key={sheet.name} className="stack" aria-label={whose}>
              {whose && <h3>{whose}</h3>}
              {contests.map((contest, place) => {
                if (!asks(sheet, place)) return null;
                const draft = draftIn(answers, sheet, contest, place);
                return (
                  <div key={fieldOf(sheet, place)} className="stack-tight">
                    {needsSubtitles(election) && <p className="notice-title">{contest.title}</p>}
                    {at === 0 && <Wording contest={contest} />}
                    {name === undefined && (
                      <QuestionTerms election={election} contest={contest} isAsked={sheet.mandates[0]?.contests[place] ?? false} />
                    )}
                    <ContestField
                      contest={contest}
                      draft={draft}
                      issue={isChecked ? issueIn(contest, draft) : null}
                      onChange={(next) => setAnswers((before) => ({ ...before, [fieldOf(sheet, place)]: next }))}
                    />
                    {at === 0 && contest.rules && <Ruled part="rules" id={election.id} place={place} />}
                  </div>
                );
              })}
            </section>
          );
        })}
        <div>
          <Button type="submit" variant="primary" large className="stretch">
            {isSeveral || others.length > 0 ? t('castSeveral', { count: mandates.length }) : t('cast')}
          </Button>
        </div>
        <div className="small muted stack-tight">
          <p>{t(election.revote === 'last-counts' ? 'revote' : 'once')}</p>
          {!showsNames && !election.weights_may_reveal && <Secrecy election={election} />}
        </div>
      </form>
      {ballots && children(ballots)}
    </div>
  );
}
