/** Form fields that complement `ui/Field`. */
import { useId, useState, type AriaAttributes, type ReactNode } from 'react';
import { Field, FieldError } from '../../ui/Field';
import { optionClass } from '../../ui/option';

interface LabelledProps {
  id?: string;
  label: string;
  hint?: ReactNode;
  /** The id of a hint that several fields share. */
  describedBy?: string;
  error?: string;
}

interface TextAreaProps extends LabelledProps {
  value: string;
  rows: number;
  mono?: boolean;
  placeholder?: string;
  onChange: (value: string) => void;
}

/** Returns an input's id, and the attributes that tie it to its hint and its error. */
function useDescribed({ id: given, hint, describedBy: shared, error }: Omit<LabelledProps, 'label'>) {
  const own = useId();
  const id = given ?? own;
  const describedBy = [shared, hint && `${id}-hint`, error && `${id}-error`].filter(Boolean).join(' ') || undefined;
  return { id, 'aria-describedby': describedBy, 'aria-invalid': error ? true : undefined };
}

export function TextArea({ label, value, rows, mono = false, placeholder, onChange, ...rest }: TextAreaProps) {
  const described = useDescribed(rest);
  const { id, hint, error } = { ...rest, ...described };
  return (
    <div className="field field-wide">
      <label htmlFor={id}>{label}</label>
      {hint && (
        <p id={`${id}-hint`} className="field-hint">
          {hint}
        </p>
      )}
      <textarea
        {...described}
        className={mono ? 'input mono' : 'input'}
        rows={rows}
        value={value}
        placeholder={placeholder}
        spellCheck={!mono}
        onChange={(event) => onChange(event.target.value)}
      />
      {error && <FieldError id={`${id}-error`} text={error} />}
    </div>
  );
}

interface Choosable<T extends string> {
  value: T;
  label: string;
}

interface Group<T extends string> {
  label: string;
  options: readonly Choosable<T>[];
}

interface SelectProps<T extends string> extends LabelledProps {
  value: T;
  options: readonly Choosable<T>[];
  /** Further options, under headings of their own. */
  more?: Group<T> | Group<T>[];
  onChange: (value: T) => void;
}

const asOption = ({ value, label }: Choosable<string>): ReactNode => (
  <option key={value} value={value}>
    {label}
  </option>
);

export function SelectField<T extends string>({ label, value, options, more = [], onChange, ...rest }: SelectProps<T>) {
  const described = useDescribed(rest);
  const { id, hint, error } = { ...rest, ...described };
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <select {...described} className="input" value={value} onChange={(event) => onChange(event.target.value as T)}>
        {options.map(asOption)}
        {[more].flat().map((group) => (
          <optgroup key={group.label} label={group.label}>
            {group.options.map(asOption)}
          </optgroup>
        ))}
      </select>
      {hint && (
        <p id={`${id}-hint`} className="field-hint">
          {hint}
        </p>
      )}
      {error && <FieldError id={`${id}-error`} text={error} />}
    </div>
  );
}

interface NumberProps {
  id?: string;
  label: string;
  hint?: string;
  error?: string;
  value: number | null;
  defaultValue?: number;
  max: number;
  min?: number;
  onChange: (value: number | null) => void;
}

/** An integer input. Empty means the default, which is shown as the placeholder. */
export function NumberField({ id, label, hint, error, value, defaultValue, max, min = 1, onChange }: NumberProps) {
  return (
    <Field
      id={id}
      label={label}
      hint={hint}
      error={error}
      type="number"
      inputMode="numeric"
      min={min}
      max={max}
      step={1}
      value={value ?? ''}
      placeholder={defaultValue?.toString()}
      onChange={(event) => onChange(event.target.value === '' ? null : Number(event.target.value))}
    />
  );
}

interface CheckboxProps extends AriaAttributes {
  id?: string;
  label: string;
  checked: boolean;
  disabled?: boolean;
  onChange: (checked: boolean) => void;
}

export function Checkbox({ label, onChange, ...input }: CheckboxProps) {
  return (
    <label className="check">
      <input {...input} type="checkbox" onChange={({ target }) => onChange(target.checked)} />
      {label}
    </label>
  );
}

interface CheckProps extends Pick<CheckboxProps, 'id' | 'label' | 'checked' | 'onChange'> {
  hint?: string;
}

/** A tick box with a hint below it. */
export function CheckField({ label, checked, onChange, ...rest }: CheckProps) {
  const described = useDescribed(rest);
  return (
    <div>
      <Checkbox {...described} label={label} checked={checked} onChange={onChange} />
      {rest.hint && (
        <p id={`${described.id}-hint`} className="field-hint">
          {rest.hint}
        </p>
      )}
    </div>
  );
}

interface FoldProps {
  title: string;
  /** Unfolds it. From then on it stays as the user leaves it. */
  isUsed: boolean;
  /** Renders its fields while it is folded, so that `focusField` finds them. */
  isEager?: boolean;
  id?: string;
  children: ReactNode;
}

/** Keeps settings that few elections need out of sight. Unless it is eager, they load when it is first unfolded. */
export function Fold({ id, title, isUsed, isEager = false, children }: FoldProps) {
  const [wasOpen, setWasOpen] = useState(isUsed);
  if (isUsed && !wasOpen) setWasOpen(true);
  return (
    <details id={id} className="more" open={wasOpen} onToggle={() => setWasOpen(true)}>
      <summary>{title}</summary>
      {(wasOpen || isEager) && <div className="stack-wide">{children}</div>}
    </details>
  );
}

interface ChoiceProps<T extends string> {
  legend: string;
  value: T;
  choices: readonly { value: T; name: string; hint: string; disabled?: boolean }[];
  onChange: (value: T) => void;
}

/** A radio group with a hint for each choice. */
export function ChoiceField<T extends string>({ legend, value, choices, onChange }: ChoiceProps<T>) {
  const name = useId();
  return (
    <fieldset className="choice">
      <legend className="choice-legend">{legend}</legend>
      <div className="options">
        {choices.map((choice) => (
          <label key={choice.value} className={optionClass(choice.value === value, choice.disabled)}>
            <input type="radio" name={name} checked={choice.value === value} disabled={choice.disabled} onChange={() => onChange(choice.value)} />
            <span className="option-words">
              <span className="option-name">{choice.name}</span>
              <span className="option-note">{choice.hint}</span>
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
