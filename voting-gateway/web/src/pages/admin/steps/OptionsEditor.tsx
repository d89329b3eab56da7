import { type ReactNode, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { announce } from '../../../ui/announcer';
import { Button } from '../../../ui/Button';
import { FieldError } from '../../../ui/Field';
import { Photo, PhotoInput, StatementInput } from '../../files';
import { isWritten, moved, newOption } from '../draft';
import type { OptionDraft } from '../model';
import { MoveButtons } from '../MoveButtons';
import { type Noun, useNoun } from '../nouns';
import type { OptionFields } from '../rules';
import { useRefocus } from '../useRefocus';
import { useUnlessUploading } from '../useUnlessUploading';
import type { QuestionUpdate } from './questionFields';

interface OptionsEditorProps {
  /** The path of the options. */
  id: string;
  noun: Noun;
  options: OptionDraft[];
  error?: string;
  onUpdate: QuestionUpdate;
  /** Further fields of each option. */
  fieldsOf?: OptionFields;
  /** Whether they are so small that they fit beside the name. */
  areFieldsBeside?: boolean;
  /** What to say of those fields, once. */
  fieldsHint?: string;
  /** Further ways to fill the list, beside the button that adds a line. */
  children?: ReactNode;
}

const PHOTO_PIXELS = 48;

/** Parses pasted lines as options. Bullets are removed, and extra table cells become the description. */
export const optionsIn = (text: string): Pick<OptionDraft, 'name' | 'description'>[] =>
  text
    .split(/\r\n|\r|\n/)
    .map((line) => {
      const [name = '', ...cells] = line.replace(/^\s*[•·▪◦*–-]\s+/, '').trim().split('\t');
      return { name: name.trim(), description: cells.join(' ').trim() };
    })
    .filter(({ name }) => name !== '');

/** Edits, reorders and removes the options of a question. */
export function OptionsEditor({ id, noun, options, error, onUpdate, fieldsOf, areFieldsBeside, fieldsHint, children }: OptionsEditorProps) {
  const t = useTranslations('admin.questions');
  const words = useNoun(noun);
  const root = useRef<HTMLFieldSetElement>(null);
  const refocus = useRefocus(root);
  // The API does not know of rows without a name.
  const named = options.filter(({ name }) => name.trim() !== '');

  const onChange = (next: OptionDraft[]): void => onUpdate(() => ({ options: next }));
  const update = (key: string, changes: Partial<OptionDraft>): void =>
    onUpdate((now) => ({ options: now.options.map((option) => (option.key === key ? { ...option, ...changes } : option)) }));
  const addAfter = (place: number): void => {
    const option = newOption();
    refocus(option.key);
    onChange([...options.slice(0, place + 1), option, ...options.slice(place + 1)]);
  };
  /** Goes on to the next line, which is made unless it is there and empty. */
  const goOn = (place: number): void => {
    const next = options[place + 1];
    if (next && !isWritten(next)) root.current?.querySelector<HTMLElement>(`[data-focus="${next.key}"]`)?.focus();
    else addAfter(place);
  };
  /** Replaces an option with one per line of `text`, and removes empty options. */
  const split = (place: number, text: string): void => {
    const first = options[place] ?? newOption();
    const lines = optionsIn(text).map(({ name, description }, at) =>
      at === 0 ? { ...first, key: newOption().key, name, description: description || first.description } : { ...newOption(), name, description },
    );
    refocus(lines.at(-1)?.key ?? 'add');
    announce(t('pastedSaid', { items: words('count', { count: lines.length }) }));
    onChange([...options.slice(0, place).filter(isWritten), ...lines, ...options.slice(place + 1).filter(isWritten)]);
  };
  const remove = (place: number): void => {
    const next = options[place + 1] ?? options[place - 1];
    refocus(next?.key ?? 'add');
    announce(t('removedSaid', { item: words('inline', { number: place + 1 }) }));
    onChange(options.filter((_, other) => other !== place));
  };
  const move = (place: number, to: number, button: string): void => {
    const option = options[place];
    if (!option || to < 0 || to >= options.length) return;
    refocus(`${option.key}-${button}`);
    announce(t('movedSaid', { name: option.name || words('label', { number: place + 1 }), item: words('inline', { number: to + 1 }) }));
    onChange(moved(options, place, to));
  };

  return (
    <fieldset id={id} className="stack-tight" aria-describedby={`${id}-hint${error ? ` ${id}-error` : ''}`} ref={root}>
      <legend className="field-legend">{words('title')}</legend>
      <ol className="option-lines">
        {options.map((option, place) => (
          <OptionLine
            key={option.key}
            id={named.includes(option) ? `${id}[${named.indexOf(option)}]` : undefined}
            noun={noun}
            option={option}
            place={place}
            count={options.length}
            fieldsOf={fieldsOf}
            areFieldsBeside={areFieldsBeside}
            onChange={(changes) => update(option.key, changes)}
            onEnter={() => goOn(place)}
            onLines={(text) => split(place, text)}
            onMove={(to, button) => move(place, to, button)}
            onRemove={() => remove(place)}
          />
        ))}
      </ol>
      <p id={`${id}-hint`} className="field-hint">
        {(!fieldsHint || named.length < 2) && t('namesHint')} {fieldsHint}
      </p>
      {error && <FieldError id={`${id}-error`} text={error} />}
      <div className="row">
        <Button data-focus="add" onClick={() => addAfter(options.length - (options.at(-1)?.isReopen ? 2 : 1))}>
          {words('add')}
        </Button>
        {children}
      </div>
    </fieldset>
  );
}

interface OptionLineProps {
  id?: string;
  noun: Noun;
  option: OptionDraft;
  place: number;
  count: number;
  fieldsOf?: OptionFields;
  areFieldsBeside?: boolean;
  onChange: (changes: Partial<OptionDraft>) => void;
  onEnter: () => void;
  /** Called with the field's new content when several lines are pasted. */
  onLines: (text: string) => void;
  onMove: (to: number, button: string) => void;
  onRemove: () => void;
}

function OptionLine({ id, noun, option, place, count, fieldsOf, areFieldsBeside, onChange, onEnter, onLines, onMove, onRemove }: OptionLineProps) {
  const t = useTranslations('admin.questions');
  const all = useTranslations();
  const words = useNoun(noun);
  const unlessUploading = useUnlessUploading();
  const [isOpen, setIsOpen] = useState(false);
  // A note stays in sight, also while it is emptied.
  const [hasNote, setHasNote] = useState(false);
  if (option.description !== '' && !hasNote) setHasNote(true);
  const number = place + 1;
  const item = words('inline', { number });
  const name = option.name.trim() || item;
  const fields = !option.isReopen && fieldsOf?.(option, name, onChange);
  return (
    <li id={id} className="option-line">
      <span className="option-place" aria-hidden="true">
        {number}.
      </span>
      <div className="option-inputs">
        <div className="option-main">
          {option.photo && <Photo sha256={option.photo} name={name} size={PHOTO_PIXELS} />}
          <input
            id={id && `${id}.name`}
            className="input"
            aria-label={words('label', { number })}
            data-focus={option.key}
            value={option.name}
            autoComplete="off"
            enterKeyHint="next"
            onChange={(event) => onChange({ name: event.target.value })}
            onPaste={(event) => {
              const text = event.clipboardData.getData('text');
              if (optionsIn(text).length < 2) return;
              event.preventDefault();
              const { value, selectionStart, selectionEnd } = event.currentTarget;
              onLines(value.slice(0, selectionStart ?? value.length) + text + value.slice(selectionEnd ?? value.length));
            }}
            onKeyDown={(event) => {
              if (event.key === 'Enter' && !event.nativeEvent.isComposing) {
                event.preventDefault();
                onEnter();
              }
            }}
          />
          {areFieldsBeside && fields}
          <div className="option-buttons">
            <Button
              variant="quiet"
              aria-label={t('detailsOf', { item })}
              aria-expanded={isOpen}
              onClick={() => (isOpen ? unlessUploading(() => setIsOpen(false)) : setIsOpen(true))}
            >
              {t('details')}
            </Button>
            <MoveButtons
              focusKey={option.key}
              place={place}
              count={count}
              labels={{ up: t('up', { item }), down: t('down', { item }), remove: t('remove', { item }) }}
              onMove={onMove}
              onRemove={onRemove}
            />
          </div>
        </div>
        {option.withdrawn && <span className="option-note">{all('vote.withdrawn')}</span>}
        {option.isReopen && <span className="option-note">{all('admin.statutes.reopen.note')}</span>}
        {(isOpen || hasNote) && (
          <textarea
            id={id && `${id}.description`}
            className="input input-note"
            rows={option.description.split('\n').length}
            aria-label={t('note', { item })}
            placeholder={t('notePlaceholder')}
            value={option.description}
            onChange={(event) => onChange({ description: event.target.value })}
          />
        )}
        {!areFieldsBeside && fields}
        {isOpen && !option.isReopen && (
          <div className="row">
            <PhotoInput value={option.photo} name={name} onChange={(photo) => onChange({ photo })} />
            <StatementInput value={option.statement} name={name} onChange={(statement) => onChange({ statement })} />
          </div>
        )}
      </div>
    </li>
  );
}
