/** What the rules need to know of one option: a candidate's labels, or a list's people. */
import { type ReactNode, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { moved } from '../draft';
import { Checkbox } from '../fields';
import { newKey } from '../keys';
import { MoveButtons } from '../MoveButtons';
import type { Labels as LabelValues, OptionDraft, PersonDraft } from '../model';
import { useRefocus } from '../useRefocus';

type Reserved = { label: string; value: string }[];

interface LabelsProps {
  option: OptionDraft;
  /** What the option is called, even before it has a name. */
  name: string;
  labels: string[];
  /** The labels that draw a warning if they are left empty. */
  expected: string[];
  /** The seats for which a tick is enough. */
  reserved: Reserved;
  isList: boolean;
  onChange: (changes: Partial<OptionDraft>) => void;
}

export default function Labels({ option, name, labels, expected, reserved, isList, onChange }: LabelsProps): ReactNode {
  return isList ? (
    <People
      list={name}
      people={option.people ?? []}
      labels={labels}
      reserved={reserved}
      onChange={(people) => onChange({ people })}
    />
  ) : (
    <Values
      name={name}
      labels={labels}
      expected={expected}
      reserved={reserved}
      values={option.labels}
      onChange={(values) => onChange({ labels: values })}
    />
  );
}

interface ValuesProps {
  name: string;
  labels: string[];
  expected?: string[];
  reserved: Reserved;
  values: LabelValues | undefined;
  onChange: (values: LabelValues) => void;
}

function Values({ name, labels, expected = [], reserved, values = {}, onChange }: ValuesProps): ReactNode {
  const t = useTranslations('ownRules.labels');
  const seats = useTranslations('admin.ruleList.reserved');
  // A label may be called "constructor".
  const own = new Map(Object.entries(values));
  const fieldsOf = (label: string): ReactNode => {
    const given = own.get(label)?.trim().toLowerCase() ?? '';
    const choices = [...new Set(reserved.filter((seat) => seat.label === label).map(({ value }) => value))];
    // Any other value is public too, so it must stay in sight.
    const isTicked = choices.length > 0 && (given === '' || choices.some((value) => value.toLowerCase() === given));
    if (isTicked) {
      return choices.map((value) => (
        <Checkbox
          key={`${label}=${value}`}
          label={value}
          aria-label={seats('stands', { name, value })}
          checked={value.toLowerCase() === given}
          onChange={(isOn) => onChange({ ...values, [label]: isOn ? value : '' })}
        />
      ));
    }
    return (
      <Field
        key={label}
        label={label}
        aria-label={t('of', { label, name })}
        hint={given === '' && expected.includes(label) ? t('missing') : undefined}
        value={own.get(label) ?? ''}
        autoComplete="off"
        onChange={({ target }) => onChange({ ...values, [label]: target.value })}
      />
    );
  };
  return labels.length > 0 && <div className="row">{labels.flatMap(fieldsOf)}</div>;
}

interface PeopleProps {
  list: string;
  people: PersonDraft[];
  labels: string[];
  reserved: Reserved;
  onChange: (people: PersonDraft[]) => void;
}

const newPerson = (name = ''): PersonDraft => ({ key: newKey(), name, labels: {} });

function People({ list, people, labels, reserved, onChange }: PeopleProps): ReactNode {
  const t = useTranslations('ownRules.people');
  const root = useRef<HTMLDivElement>(null);
  const refocus = useRefocus(root);
  const change = (next: PersonDraft[], focus: string): void => {
    refocus(focus);
    onChange(next);
  };
  const update = (key: string, changes: Partial<PersonDraft>): void =>
    onChange(people.map((person) => (person.key === key ? { ...person, ...changes } : person)));
  /** Puts new people at a place, instead of `count` others. */
  const insert = (place: number, count: number, names: string[]): void => {
    const added = names.map((name) => newPerson(name));
    change([...people.slice(0, place), ...added, ...people.slice(place + count)], added.at(-1)?.key ?? 'add-person');
  };
  return (
    <div className="option-main" ref={root}>
      {people.map((person, place) => {
        const item = t('person', { number: place + 1, list });
        return (
          <div key={person.key} className="option-line whole-row">
            <span className="option-place" aria-hidden="true">
              {place + 1}.
            </span>
            <div className="option-inputs">
              <div className="option-main">
                <input
                  className="input"
                  aria-label={item}
                  data-focus={person.key}
                  value={person.name}
                  autoComplete="off"
                  onChange={({ target }) => update(person.key, { name: target.value })}
                  onKeyDown={({ key, nativeEvent }) => key === 'Enter' && !nativeEvent.isComposing && insert(place + 1, 0, [''])}
                  onPaste={(event) => {
                    const lines = event.clipboardData.getData('text').split(/[\r\n]+/);
                    const names = lines.map((line) => line.trim()).filter(Boolean);
                    if (names.length < 2) return;
                    event.preventDefault();
                    if (person.name.trim() === '') insert(place, 1, names);
                    else insert(place + 1, 0, names);
                  }}
                />
                <MoveButtons
                  focusKey={person.key}
                  place={place}
                  count={people.length}
                  labels={{ up: t('up', { item }), down: t('down', { item }), remove: t('remove', { item }) }}
                  onMove={(to, button) => change(moved(people, place, to), `${person.key}-${button}`)}
                  onRemove={() => insert(place, 1, [])}
                />
              </div>
              <Values
                name={person.name.trim() || item}
                labels={labels}
                reserved={reserved}
                values={person.labels}
                onChange={(values) => update(person.key, { labels: values })}
              />
            </div>
          </div>
        );
      })}
      <Button variant="quiet" data-focus="add-person" onClick={() => insert(people.length, 0, [''])}>
        {t('add', { list })}
      </Button>
    </div>
  );
}
