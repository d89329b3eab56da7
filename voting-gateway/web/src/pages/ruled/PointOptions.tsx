import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { optionClass } from '../../ui/option';
import { Candidate } from '../elections/Extras';
import { OptionWords } from '../vote/OptionWords';
import type { OptionsProps } from '../vote/optionsProps';
import { placesOf } from '../vote/selection';
import { give, pointsLeft, pointsOf } from './marking';

/** Points out of a total. Nobody can give more than they have left, and the reason appears where they tried. */
export function PointOptions({ contest, draft, onChange, isHidden }: OptionsProps) {
  const t = useTranslations('ruled.points');
  const id = useId();
  const [refused, setRefused] = useState<{ option: number; why: string; draft: unknown } | null>(null);

  const change = (option: number, wanted: number, isTyped = false): void => {
    const next = give(contest, draft, option, wanted);
    const [points, left] = [pointsOf(next, option), pointsLeft(contest, next)];
    const limit =
      points === contest.max_score ? t('most', { max: points }) : left === 0 ? t('none') : t('mostPeople', { max: contest.max });
    const reason = isTyped ? `${t('changed', { wanted, points })} ${limit}` : limit;
    const why = points < Math.trunc(wanted) ? reason : undefined;
    setRefused(why ? { option, why, draft: next } : null);
    announce(why ?? t('said', { name: contest.options[option]?.name ?? '', points, left }), 'points');
    onChange(next);
  };

  return (
    <div className="options">
      {placesOf(contest).map((place) => {
        const name = contest.options[place]?.name ?? '';
        const points = pointsOf(draft, place);
        const isWithdrawn = contest.withdrawn.includes(place);
        return (
          <Candidate key={place} contest={contest} option={place} hidden={isHidden(place)}>
            <div className={`${optionClass(points > 0, isWithdrawn)} option-score`} hidden={isHidden(place)}>
              <label className="option-words" htmlFor={`${id}-${place}`}>
                <OptionWords contest={contest} option={place} />
              </label>
              <div className="scores" hidden={isWithdrawn}>
                <Button aria-label={t('less', { name })} aria-disabled={points === 0} onClick={() => change(place, points - 1)}>
                  −
                </Button>
                <input
                  id={`${id}-${place}`}
                  className="input score-input"
                  type="number"
                  inputMode="numeric"
                  min={0}
                  max={contest.max_score}
                  placeholder="0"
                  value={points || ''}
                  onChange={({ target }) => change(place, target.valueAsNumber || 0, true)}
                />
                <Button aria-label={t('more', { name })} onClick={() => change(place, points + 1)}>
                  +
                </Button>
              </div>
              {refused?.option === place && refused.draft === draft && <p className="option-full">{refused.why}</p>}
            </div>
          </Candidate>
        );
      })}
    </div>
  );
}
