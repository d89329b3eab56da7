import { useId, useState, type KeyboardEvent, type WheelEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Field, FieldError } from '../../ui/Field';
import { optionClass } from '../../ui/option';
import { Ruled } from '../elections/Extras';
import { hasOwnBallot } from '../elections/ownRules';
import { RuleLines } from '../elections/RuleLines';
import { MarkOptions } from './MarkOptions';
import type { OptionsProps } from './optionsProps';
import { RankOptions } from './RankOptions';
import { ScoreOptions } from './ScoreOptions';
import { formOf } from 'voting-sdk/ballot/form';
import { EMPTY, hasYesAndNo, mostChosen, numChosen, type Issue } from './selection';
import { useRule } from './words';

interface ContestFieldProps extends Omit<OptionsProps, 'isHidden'> {
  issue: Issue | null;
}

const OPTIONS = { marks: MarkOptions, scores: ScoreOptions, ranking: RankOptions } as const;
/** Contests with more options get a search field. */
const MAX_WITHOUT_SEARCH = 12;

/** Removes accents and capitals, which few people type on a phone. */
const plain = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/** Enter in a field would submit a half-filled form. */
function ignoreEnter(event: KeyboardEvent): void {
  if (event.key === 'Enter' && (event.target as Element).matches('input, select')) event.preventDefault();
}

/** The wheel would change a number that has the focus, where the voter means to scroll. */
function ignoreWheel({ target }: WheelEvent): void {
  const input = target as HTMLInputElement;
  if (input.type === 'number') input.blur();
}

/** The options of a question: a fieldset whose legend is the question. One sentence leads to the names, and the rules follow them. */
export function ContestField({ contest, draft, issue, onChange }: ContestFieldProps) {
  const t = useTranslations('vote');
  const rule = useRule(contest);
  const id = useId();
  const [wanted, setWanted] = useState('');
  const form = formOf(contest.method);
  const Options = OPTIONS[form];
  const isOwn = hasOwnBallot(contest);
  const count = numChosen(contest, draft);
  const isHidden = (option: number): boolean => !plain(contest.options[option]?.name ?? '').includes(plain(wanted.trim()));
  const props = { contest, draft, onChange, isHidden };
  return (
    <fieldset className={`contest${issue ? ' has-issue' : ''}`} aria-describedby={`${id} ${id}-rule${issue ? ` ${id}-issue` : ''}`} onKeyDown={ignoreEnter} onWheel={ignoreWheel}>
      <legend className="visually-hidden">{contest.title}</legend>
      <p id={id} key={rule}>
        {isOwn ? <Ruled part="instruction" contest={contest} usual={rule} isBrief /> : rule}
      </p>
      {issue && <FieldError id={`${id}-issue`} text={t(`issues.${issue !== 'tooMany' && hasYesAndNo(contest) ? 'yesOrNo' : issue}`, { min: Math.max(1, contest.min), max: contest.max, count })} />}
      {contest.options.length > MAX_WITHOUT_SEARCH && <Field label={t('search')} type="search" value={wanted} onChange={(event) => setWanted(event.target.value)} />}
      {isOwn ? <Ruled part="options" {...props} /> : <Options {...props} />}
      {contest.rules && <Ruled part="overLimit" contest={contest} draft={draft} />}
      {contest.options.every((_, option) => isHidden(option)) && <p role="status">{t('nothingFound')}</p>}
      {contest.allow_blank && !contest.motion && (
        <label className={`${optionClass(draft.blank)} option-blank`}>
          <input
            type="checkbox"
            checked={draft.blank}
            onChange={(event) => onChange(event.target.checked ? { ...EMPTY, blank: true } : EMPTY)}
          />
          <span className="option-words">{t('blank')}</span>
        </label>
      )}
      <div id={`${id}-rule`}>
        {!isOwn && contest.max > 1 && form !== 'scores' && <strong>{t(form === 'marks' ? 'chosen' : 'ranked', { count, max: mostChosen(contest) })}</strong>}
        {contest.rules && <Ruled part="limits" contest={contest} />}
        <RuleLines contest={contest} withMethod brief />
        {'shown' in contest && <p className="small muted">{t('drawn')}</p>}
      </div>
    </fieldset>
  );
}
