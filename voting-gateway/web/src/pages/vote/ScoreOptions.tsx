import { useId } from 'react';
import { Candidate, Extra } from '../elections/Extras';
import type { OptionsProps } from './optionsProps';
import { OptionWords } from './OptionWords';
import { placesOf, score } from './selection';

/** A higher maximum score gets a number input instead of radio buttons. */
const MAX_RADIO_SCORE = 10;

/** A score for each option; an option without one is left out, which counts as 0. */
export function ScoreOptions({ contest, draft, onChange, isHidden }: OptionsProps) {
  const name = useId();
  const scoreOf = (place: number): number | null => draft.scores.find(([option]) => option === place)?.[1] ?? null;
  const change = (place: number, value: number | null): void => onChange(score(contest, draft, place, value));
  const values = Array.from({ length: contest.max_score + 1 }, (_, value) => value);

  return (
    <div className="options">
      {placesOf(contest).map((place) => {
        const withdrawn = contest.withdrawn.includes(place);
        const words = <OptionWords contest={contest} option={place} />;
        return (
          <Candidate key={place} contest={contest} option={place} hidden={isHidden(place)}>
            {contest.max_score > MAX_RADIO_SCORE ? (
              <Extra part="typedScore" max={contest.max_score} value={scoreOf(place)} isWithdrawn={withdrawn} hidden={isHidden(place)} onChange={(value) => change(place, value)}>
                {words}
              </Extra>
            ) : (
              <fieldset className="option option-score" disabled={withdrawn} hidden={isHidden(place)}>
                <legend className="visually-hidden">{contest.options[place]?.name}</legend>
                <div className="option-words" aria-hidden="true">
                  {words}
                </div>
                <div className="scores">
                  {values.map((value) => (
                    <label key={value} className={scoreOf(place) === value ? 'score is-chosen' : 'score'}>
                      <input
                        type="radio"
                        name={`${name}-${place}`}
                        checked={scoreOf(place) === value}
                        onChange={() => change(place, value)}
                      />
                      <span>{value}</span>
                    </label>
                  ))}
                </div>
              </fieldset>
            )}
          </Candidate>
        );
      })}
    </div>
  );
}
