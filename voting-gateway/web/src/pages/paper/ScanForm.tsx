/** Takes one code after another: typed, from a scanner that acts as a keyboard, or through the camera. */
import { type FormEvent, type ReactNode, useRef, useState } from 'react';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Camera, CameraButton } from './Camera';

interface ScanFormProps {
  label: string;
  hint: string;
  action: string;
  /** Stands above the field. */
  settings?: ReactNode;
  /** Further buttons. */
  children?: ReactNode;
  /** The camera reads a code again once it has been out of view for this long. */
  forgetMs?: number;
  onCode: (code: string) => void;
}

export function ScanForm({ label, hint, action, settings, children, forgetMs, onCode }: ScanFormProps) {
  const input = useRef<HTMLInputElement>(null);
  const [isFilming, setIsFilming] = useState(false);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const field = input.current;
    if (!field) return;
    const code = field.value.trim();
    // At once, because a scanner starts on the next code without waiting.
    field.value = '';
    field.focus();
    if (code !== '') onCode(code);
  };
  return (
    <>
      <form className="stack" onSubmit={submit}>
        {settings}
        <Field label={label} hint={hint} inputRef={input} mono autoComplete="off" autoCapitalize="characters" spellCheck={false} />
        <div className="row">
          <Button type="submit" variant="primary">
            {action}
          </Button>
          <CameraButton isOn={isFilming} onChange={setIsFilming} />
          {children}
        </div>
      </form>
      {isFilming && <Camera forgetMs={forgetMs} onCode={onCode} />}
    </>
  );
}
