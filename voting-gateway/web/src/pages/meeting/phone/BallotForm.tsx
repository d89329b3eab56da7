/** All the questions of a vote on one page, for a member and those whom they represent. A choice and a press cast them. */
import { type ReactNode, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import type { Election } from 'voting-sdk/api/types';
import type { Mandate } from 'voting-sdk/meeting/standing';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { linked, QuestionTerms, Ruled, Wording } from '../../elections/Extras';
import { mayExpose, Secrecy } from '../../elections/Secrecy';
import { useTranslated } from '../../elections/useTranslated';
import { CastButton } from '../../vote/CastButton';
import { ContestField } from '../../vote/ContestField';
import { corrected } from '../../vote/corrected';
import { LeftOut } from '../../vote/LeftOut';
import { draw } from '../../vote/optionOrder';
import { withQuestions } from '../../vote/withQuestions';
import { needsSubtitles } from '../titles';
import {
  asks,
  ballotsOf,
  changedAnswers,
  type Drafts,
  draftIn,
  type FormDraft,
  fieldOf,
  issueIn,
  type Marked,
  type Sheet,
  sheetsOf,
  sheetsToCast,
} from './answers';
import { useIsSettling } from './useIsSettling';

interface BallotFormProps {
  election: Election;
  mandates: readonly Mandate[];
  /** Those of the mandates whose ballots were cast before, and stay as they are unless they are filled in again. */
  optional: readonly Mandate[];
  drafts: Drafts;
  /** Whether an open vote lists its voters' names, as in a meeting. */
  isByName: boolean;
  onCast: (ballots: Marked[]) => void;
  /** Shown below the button as soon as the ballots are filled in. */
  children: (ballots: Marked[]) => ReactNode;
}

export function BallotForm({ election: original, mandates, optional, drafts, isByName, onCast, children }: BallotFormProps) {
  const election = useTranslated(corrected(original));
  const t = useTranslations('phone.form');
  const voting = useTranslations('vote');
  const form = useRef<HTMLDivElement>(null);
  const [entered, setEntered] = useState<FormDraft>(() => drafts.get(original.id) ?? { answers: {} });
  // Ballots that were cast may differ, so changing one must not change the others.
  const { answers, isSame = optional.length === 0 } = entered;
  const [isChecked, setChecked] = useState(false);
  const [orders] = useState(() => original.contests.map((contest) => contest.order === 'drawn' && { shown: draw(contest) }));
  const contests = currentContests(election).map((contest, place) => ({ ...contest, ...orders[place] }));
  const isSettling = useIsSettling(original.id);
  const isSeveral = mandates.length > 1;
  const sheets = sheetsOf(mandates, isSame && isSeveral);
  const toCast = sheetsToCast(contests, sheets, answers, optional);
  const ballots = ballotsOf(contests, toCast, answers);
  const changed = changedAnswers(contests, sheets, answers);
  // No review follows, so one press would cast what is left of the ballot after a withdrawal.
  const isUnseen = ballots !== null && Object.keys(changed).length > 0;
  const others = mandates.flatMap((mandate) => mandate.for ?? []);
  const showsNames = isByName && !election.sealing;

  const enter = (next: FormDraft): void => {
    setEntered(next);
    if (Object.keys(next.answers).length > 0) drafts.set(original.id, next);
  };
  const acceptChanges = (): void => {
    enter({ ...entered, answers: { ...answers, ...changed } });
    form.current
      ?.querySelector<HTMLElement>('fieldset input:not(:disabled), fieldset select:not(:disabled), fieldset button:not(:disabled)')
      ?.focus();
  };
  const whoseOf = (sheet: Sheet): string | undefined => {
    if (sheets.length === 1) return undefined;
    const name = sheet.mandates[0]?.for;
    return name === undefined ? t('own') : t('of', { name });
  };
  const given = toCast.flatMap((sheet) =>
    contests.flatMap((contest, place) =>
      asks(sheet, place) ? { contest, draft: draftIn(answers, sheet, contest, place), whose: whoseOf(sheet) } : [],
    ),
  );
  const validate = (): boolean => {
    setChecked(ballots === null);
    if (ballots) return true;
    // Focus after the error has rendered, so that screen readers read it with the question.
    requestAnimationFrame(() =>
      form.current?.querySelector<HTMLElement>('.has-issue input, .has-issue select, .has-issue button')?.focus(),
    );
    return false;
  };

  return (
    <div className="stack" style={isSettling ? { pointerEvents: 'none' } : undefined}>
      <div ref={form} className="stack">
        {election.description && <p>{linked(election.description)}</p>}
        {/* A warning must come before the button that casts. */}
        {mayExpose(election) && <Secrecy election={election} />}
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
            <input type="checkbox" checked={isSame} onChange={(event) => enter({ ...entered, isSame: event.target.checked })} />
            {t('same')}
          </label>
        )}
        {optional.length > 0 && sheets.length > 1 && <p>{t('onlyChanged')}</p>}
        {sheets.map((sheet, at) => {
          const name = sheet.mandates[0]?.for;
          const whose = whoseOf(sheet);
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
                    <ContestField
                      contest={contest}
                      draft={draft}
                      issue={isChecked && toCast.includes(sheet) ? issueIn(contest, draft) : null}
                      onChange={(next) => enter({ ...entered, answers: { ...answers, [fieldOf(sheet, place)]: next } })}
                    />
                    {name === undefined && (
                      <QuestionTerms election={election} contest={contest} isAsked={sheet.mandates[0]?.contests[place] ?? false} />
                    )}
                    {at === 0 && contest.rules && <Ruled part="rules" id={election.id} place={place} />}
                  </div>
                );
              })}
            </section>
          );
        })}
        {isUnseen ? (
          <>
            <LeftOut withdrawals={withQuestions(election.withdrawals, contests)} />
            <div>
              <Button onClick={acceptChanges}>{voting('continue')}</Button>
            </div>
          </>
        ) : (
          <CastButton answers={given} validate={validate} onCast={() => ballots && onCast(ballots)}>
            {isSeveral || others.length > 0
              ? t('castSeveral', { count: toCast.flatMap((sheet) => sheet.mandates).length })
              : t('cast')}
          </CastButton>
        )}
        <div className="small muted stack-tight">
          <p>{t(election.revote === 'last-counts' ? 'revote' : 'once')}</p>
          {!showsNames && !mayExpose(election) && <Secrecy election={election} />}
        </div>
      </div>
      {ballots && children(ballots)}
    </div>
  );
}
