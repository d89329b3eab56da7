import { type ReactNode, useId, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Field, FieldError } from '../../../ui/Field';
import { Notice } from '../../../ui/Notice';
import { ActionDialog } from '../ActionDialog';
import { decideTie, type OpenTie } from './service';

interface TieDialogProps {
  id: string;
  tie: OpenTie;
  /** Whether the user has just decided another tie. */
  isFurther?: boolean;
  onDone: (election: Election) => void;
  onFailed: () => void;
  onLeave: () => void;
}

/** Records whom a person picked among the tied, and who that was. Picks count in the order in which they are made. */
export function TieDialog({
  id,
  tie: { contest, title, purpose, places, among, stake },
  isFurther,
  ...dialog
}: TieDialogProps): ReactNode {
  const t = useTranslations('decisions.tie');
  const name = useId();
  const group = useRef<HTMLFieldSetElement>(null);
  const byInput = useRef<HTMLInputElement>(null);
  const [picked, setPicked] = useState<number[]>([]);
  const [by, setBy] = useState('');
  const [isChecked, setIsChecked] = useState(false);
  const [hasPicks, hasBy] = [picked.length === places, by.trim() !== ''];

  const press = (index: number): void =>
    setPicked(places === 1 ? [index] : picked.includes(index) ? picked.filter((other) => other !== index) : [...picked, index]);
  const isReady = (): boolean => {
    setIsChecked(true);
    if (!hasPicks) group.current?.querySelector('input')?.focus();
    else if (!hasBy) byInput.current?.focus();
    return hasPicks && hasBy;
  };
  const run = () => decideTie(id, { contest, picked, by: by.trim(), among: among.map(({ index }) => index) });

  return (
    <ActionDialog {...dialog} title={t(isFurther ? 'furtherTitle' : 'title')} action={t('action')} isReady={isReady} run={run}>
      {isFurther && <Notice tone="success">{t('another')}</Notice>}
      <p>{t('lead', { title })}</p>
      {stake && <p>{stake}</p>}
      <fieldset ref={group} aria-describedby={isChecked && !hasPicks ? `${name}-error` : undefined}>
        <legend className="field-legend">
          {t(`ask.${purpose}`, { count: places })} {places > 1 && t('inOrder')}
        </legend>
        {among.map(({ index, name: tied }) => (
          <label key={index} className="check">
            <input
              type={places === 1 ? 'radio' : 'checkbox'}
              name={name}
              checked={picked.includes(index)}
              onChange={() => press(index)}
            />
            {tied}
            {places > 1 && picked.includes(index) && ` (${picked.indexOf(index) + 1})`}
          </label>
        ))}
        {isChecked && !hasPicks && <FieldError id={`${name}-error`} text={t('pick', { count: places })} />}
      </fieldset>
      <Field
        label={t('by')}
        hint={t('byHint')}
        error={isChecked && !hasBy ? t('byMissing') : undefined}
        inputRef={byInput}
        value={by}
        required
        onChange={({ target }) => setBy(target.value)}
      />
      <p>{t('forGood')}</p>
    </ActionDialog>
  );
}
