/** Lists on a ballot: a list's people to read, people to vote for, and people to strike out. */
import { type ComponentType, type ReactNode, useId } from 'react';
import { useTranslations } from 'use-intl';
import { rulesOf } from 'voting-sdk/bylaws/cells';
import { isolate } from '../../ui/format';
import { optionClass } from '../../ui/option';
import { Candidate, type CandidateProps } from '../elections/Extras';
import { OptionWords } from '../vote/OptionWords';
import type { OptionsProps } from '../vote/optionsProps';
import { chooseList, pointsOf, toggleStrike } from './marking';
import { type List, labelsIn, listsIn, type Person, peopleOn } from './people';

/** With more people than this in all, every list starts folded, so that a phone shows the choice of lists first. */
const MAX_UNFOLDED = 20;

function People({ list, people, isOpen }: { list: string; people: Person[]; isOpen: boolean }) {
  const t = useTranslations('ruled.lists');
  const vote = useTranslations('vote');
  return (
    <details className="more" open={isOpen}>
      <summary>{t('people', { list: isolate(list), count: people.filter(({ gone }) => gone === undefined).length })}</summary>
      <ol style={{ listStyle: 'decimal inside', padding: '0 var(--s16) var(--s8)' }}>
        {people.map(({ name, labels, was, gone }) => (
          <li key={name}>
            {gone === undefined ? isolate(name) : <s dir="auto">{name}</s>} <span className="small muted">{labels}</span>
            {was !== undefined && <div className="small muted">{t('was', { name: was })}</div>}
            {gone !== undefined && <div className="small muted">{vote('leftOut', { reason: gone })}</div>}
          </li>
        ))}
      </ol>
    </details>
  );
}

/** Adds a closed list's people below its tick box. */
export function ClosedList({ contest, option, hidden, children }: CandidateProps): ReactNode {
  const people = peopleOn(contest, option);
  const all = rulesOf(contest).candidates?.length ?? 0;
  return (
    <div hidden={hidden}>
      {children}
      {people.length > 0 && <People list={contest.options[option]?.name ?? ''} people={people} isOpen={all <= MAX_UNFOLDED} />}
    </div>
  );
}

const isSearching = ({ contest, isHidden }: OptionsProps): boolean => contest.options.some((_, option) => isHidden(option));

/** People under the names of their lists. `Options` is the input for marks or points. */
export function GroupedOptions({ Options, ...props }: OptionsProps & { Options: ComponentType<OptionsProps> }) {
  const t = useTranslations('ruled.lists');
  const { contest, draft, isHidden } = props;
  const isOpen = contest.options.length <= MAX_UNFOLDED || isSearching(props);
  return listsIn(contest).map(({ name, options }) => {
    const chosen = options.filter((option) => draft.marks.includes(option) || pointsOf(draft, option) > 0).length;
    const own = { ...contest, shown: options };
    return (
      <details key={name} className="more" aria-label={name} open={isOpen} hidden={options.every(isHidden)}>
        <summary>{t('group', { list: isolate(name), count: options.length, chosen })}</summary>
        <Options {...props} contest={own} />
      </details>
    );
  });
}

/** One list to choose. Its people can then be struck out. */
export function StrikeOptions(props: OptionsProps) {
  const { contest, draft, onChange, isHidden } = props;
  const name = useId();
  const isOpen = contest.options.length <= MAX_UNFOLDED || isSearching(props);
  const personOf = (option: number): Person => ({ name: contest.options[option]?.name ?? '', labels: labelsIn(contest, option) });
  return listsIn(contest).map((list) => {
    const isChosen = draft.marks.includes(list.cell);
    const standing = list.options.filter((option) => !contest.withdrawn.includes(option));
    return (
      <div key={list.cell} className="options" hidden={list.options.every(isHidden)}>
        <label className={optionClass(isChosen)}>
          <input type="radio" name={name} checked={isChosen} onChange={() => onChange(chooseList(contest, list))} />
          <span className="option-words option-name">{list.name}</span>
        </label>
        {isChosen ? (
          <Strikes {...props} list={list} />
        ) : (
          <People list={list.name} people={standing.map(personOf)} isOpen={isOpen} />
        )}
      </div>
    );
  });
}

function Strikes({ contest, draft, onChange, isHidden, list }: OptionsProps & { list: List }) {
  const t = useTranslations('ruled.lists');
  const id = useId();
  return (
    <fieldset className="options" aria-labelledby={id} style={{ padding: '0 0 var(--s16) var(--s16)' }}>
      <p id={id}>{t('strikeOn', { list: list.name })}</p>
      {list.options.map((option) => {
        const isWithdrawn = contest.withdrawn.includes(option);
        const isStruck = !isWithdrawn && !draft.marks.includes(option);
        return (
          <Candidate key={option} contest={contest} option={option} hidden={isHidden(option)}>
            <label className={optionClass(false, isWithdrawn)} hidden={isHidden(option)}>
              <input
                type="checkbox"
                checked={isStruck}
                disabled={isWithdrawn}
                onChange={() => onChange(toggleStrike(draft, option))}
              />
              <span className="visually-hidden">{t('strike')} </span>
              <span className="option-words" style={isStruck ? { textDecoration: 'line-through' } : undefined}>
                <OptionWords contest={contest} option={option} />
              </span>
              {isStruck && <strong aria-hidden="true">{t('struck')}</strong>}
            </label>
          </Candidate>
        );
      })}
    </fieldset>
  );
}
