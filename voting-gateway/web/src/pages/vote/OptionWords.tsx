import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { CurrentContest } from 'voting-sdk/api/elections';
import { meaningOfBeginning } from 'voting-sdk/ballot/answers';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { ErrorBoundary } from '../../app/ErrorBoundary';
import { Extra, mayHaveLinks, Ruled } from '../elections/Extras';

interface OptionWordsProps {
  contest: CurrentContest;
  option: number;
  /** Rendered before the name. */
  children?: ReactNode;
}

/** An option's name, notes and description. `Candidate` shows a description with links, which a tick box cannot hold. */
export function OptionWords({ contest, option, children }: OptionWordsProps) {
  const t = useTranslations('vote');
  const { name, description } = contest.options[option] ?? {};
  const gone = contest.gone?.find(({ option: of }) => of === option);
  const corrections = contest.corrections?.filter(({ option: of, place }) => of === option && place === 'option');
  return (
    <>
      <span className="option-name">
        {children}
        {corrections?.[0] ? (
          // If the code cannot load, the voter still sees the name and what it was corrected to.
          <ErrorBoundary fallback={[name, ...corrections.map(({ corrected }) => corrected)].join(' → ')}>
            <Extra part="corrected" name={name} corrections={corrections} />
          </ErrorBoundary>
        ) : (
          name
        )}
      </span>
      {rulesOf(contest).candidates && <Ruled part="labels" contest={contest} option={option} />}
      {contest.withdrawn.includes(option) && (
        <span className="option-note">{gone ? t('leftOut', { reason: gone.reason }) : t('withdrawn')}</span>
      )}
      {(contest.reopen === option || (contest.seats > 1 && meaningOfBeginning(name ?? ''))) && (
        <Extra part="reopen" contest={contest} option={option} />
      )}
      {description && !mayHaveLinks(description) && <span className="option-note">{description}</span>}
    </>
  );
}
