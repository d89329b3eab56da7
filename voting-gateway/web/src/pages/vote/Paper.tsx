import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Contest, Election } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';
import { differsByQuestion, Extra, Ruled } from '../elections/Extras';
import { hasCells, hasOwnBallot } from '../elections/ownRules';
import { OwnWeight } from '../elections/OwnWeight';
import { formOf } from 'voting-sdk/ballot/form';
import { numChosen, type Draft } from './selection';
import type { Prepared } from './useCastings';
import { linesOf } from './words';

export interface ReviewProps extends Prepared {
  election: Election;
  /** The places of the contests that this voter may answer. */
  asked: readonly number[];
  draftOf: (place: number) => Draft;
  onChange: (place: number) => void;
  onCast: () => void;
}

interface ChoiceProps {
  contest: Contest;
  draft: Draft;
  /** Returns to the question. Omit it for a read-only view. */
  onChange?: () => void;
  children?: ReactNode;
}

/** Shows the choice in one contest, with a warning if there is none. */
export function Choice({ contest, draft, onChange, children }: ChoiceProps) {
  const t = useTranslations('vote');
  const lines = linesOf(contest, draft, (rank) => t('rankWord', { rank }), (score) => t('scoreWord', { score, max: contest.max_score }));
  const count = numChosen(contest, draft);
  const hasRoom = formOf(contest.method) === 'marks' && contest.method !== 'approval' && !hasCells(contest) && count > 0 && count < contest.max;
  return (
    <section className="review-contest">
      <h2 className="h3">{contest.title}</h2>
      {count > 0 && hasOwnBallot(contest) ? (
        <Ruled part="chosen" contest={contest} draft={draft} />
      ) : lines.length > 0 ? (
        <ul>
          {lines.map((line) => (
            <li key={line} className="review-line">
              {line}
            </li>
          ))}
        </ul>
      ) : draft.blank ? (
        <p className="review-line">{t(contest.motion ? 'abstain' : 'blankWord')}</p>
      ) : (
        <Notice tone="warning" title={t('noAnswer')} />
      )}
      {hasRoom && <p className="small muted">{t('undervote', { count, max: contest.max })}</p>}
      {onChange && contest.rules && <Ruled part="overLimit" contest={contest} draft={draft} />}
      {children}
      {onChange && (
        <button type="button" className="link-button" aria-label={t('changeOf', { title: contest.title })} onClick={onChange}>
          {t('change')}
        </button>
      )}
    </section>
  );
}

/** The ballot paper with the voter's choices. */
export function Paper({ election, asked, draftOf, onChange }: Pick<ReviewProps, 'election' | 'asked' | 'draftOf' | 'onChange'>) {
  return (
    <div className="paper">
      {election.contests.map(
        (contest, place) =>
          asked.includes(place) && (
            <Choice key={place} contest={contest} draft={draftOf(place)} onChange={() => onChange(place)}>
              {differsByQuestion(election) && <Extra part="weight" election={election} contest={contest} />}
            </Choice>
          ),
      )}
      <OwnWeight election={election} />
    </div>
  );
}
