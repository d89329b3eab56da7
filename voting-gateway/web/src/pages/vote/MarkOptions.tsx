import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { announce } from '../../ui/announcer';
import { optionClass } from '../../ui/option';
import { Candidate } from '../elections/Extras';
import type { OptionsProps } from './optionsProps';
import { OptionWords } from './OptionWords';
import { EMPTY, placesOf, toggle } from './selection';

/** Radio buttons for one mark, or checkboxes that enforce and explain the maximum. */
export function MarkOptions({ contest, draft, onChange, isHidden }: OptionsProps) {
  const t = useTranslations('vote');
  const name = useId();
  const [full, setFull] = useState(false);

  const press = (option: number): void => {
    const next = toggle(contest, draft, option);
    setFull(next === draft);
    if (next === draft) announce(t('full', { max: contest.max }));
    else onChange(next);
  };

  return (
    <div className="options">
      {placesOf(contest).map((place) => (
        <Candidate key={place} contest={contest} option={place} hidden={isHidden(place)}>
          <label className={optionClass(draft.marks.includes(place), contest.withdrawn.includes(place))} hidden={isHidden(place)}>
            <input
              type={contest.max === 1 ? 'radio' : 'checkbox'}
              name={name}
              checked={draft.marks.includes(place)}
              disabled={contest.withdrawn.includes(place)}
              onChange={() => press(place)}
            />
            <span className="option-words">
              <OptionWords contest={contest} option={place} />
            </span>
          </label>
        </Candidate>
      ))}
      {contest.motion && (
        <label className={optionClass(draft.blank)}>
          <input type="radio" name={name} checked={draft.blank} onChange={() => onChange({ ...EMPTY, blank: true })} />
          <span className="option-words option-name">{t('abstain')}</span>
        </label>
      )}
      {full && draft.marks.length >= contest.max && <p className="option-full">{t('full', { max: contest.max })}</p>}
    </div>
  );
}
