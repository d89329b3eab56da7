import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { announce } from '../../ui/announcer';
import { Candidate } from '../elections/Extras';
import { OptionWords } from '../vote/OptionWords';
import type { OptionsProps } from '../vote/optionsProps';
import { placesOf } from '../vote/selection';
import { ANSWERS, type Answer, answer, answerOf, yesVotes } from './marking';

/** Yes, no or abstain for each candidate. A yes above the limit is refused, with the reason beside it. */
export function YesNoOptions({ contest, draft, onChange, isHidden }: OptionsProps) {
  const t = useTranslations('ruled');
  const id = useId();
  const [refused, setRefused] = useState<number | null>(null);
  const full = t('yesNo.full', { max: contest.max });
  const isFull = yesVotes(contest, draft) >= contest.max;

  const press = (option: number, given: Answer): void => {
    const next = answer(contest, draft, option, given);
    setRefused(next === draft ? option : null);
    if (next === draft) announce(full);
    else onChange(next);
  };

  return (
    <div className="options">
      {placesOf(contest).map((place) => {
        const isWithdrawn = contest.withdrawn.includes(place);
        const chosen = answerOf(contest, draft, place);
        return (
          <Candidate key={place} contest={contest} option={place} hidden={isHidden(place)}>
            <fieldset
              className="option option-score"
              aria-labelledby={`${id}-${place}`}
              disabled={isWithdrawn}
              hidden={isHidden(place)}
            >
              <div id={`${id}-${place}`} className="option-words">
                <OptionWords contest={contest} option={place} />
              </div>
              <div className="scores" hidden={isWithdrawn}>
                {ANSWERS.map((one) => (
                  <label key={one} className={one === chosen ? 'score is-chosen' : 'score'} style={{ padding: '0 var(--s12)' }}>
                    <input type="radio" name={`${id}-${place}`} checked={one === chosen} onChange={() => press(place, one)} />
                    <span>{t(`yesNo.${one}`)}</span>
                  </label>
                ))}
              </div>
              {isFull && refused === place && <p className="option-full">{full}</p>}
            </fieldset>
          </Candidate>
        );
      })}
    </div>
  );
}
