import { useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode, useId, useRef, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Field, FieldError } from '../../../ui/Field';
import { Notice } from '../../../ui/Notice';
import { ActionDialog } from '../ActionDialog';
import { AdminProblem } from '../AdminProblem';
import { UnansweredWithdrawals } from '../UnansweredWithdrawals';
import { consequenceQuery, decideTie, type OpenTie } from './service';

/** In line with its choice's text, and nearer to that than to the next. */
const UNDER_CHOICE = { margin: '-8px 0 12px 36px' };

interface TieDialogProps {
  id: string;
  tie: OpenTie;
  /** Whether the user has just decided another tie. */
  isFurther?: boolean;
  onDone: (election: Election) => void;
  onFailed: () => void;
  onLeave: () => void;
}

/** Where the dialog asks who wins, the decision picks the other one, who is excluded. */
function picksFor({ ask_for, among }: OpenTie, chosen: number[]): number[] {
  if (ask_for !== 'winner') return chosen;
  return among.map(({ index }) => index).filter((index) => !chosen.includes(index));
}

function listedConsequence(tie: OpenTie, chosen: number[]): string | undefined {
  const picks = picksFor(tie, chosen).join();
  return tie.choices?.find(({ picked }) => picked.join() === picks)?.leads_to;
}

/**
 * Records whom a person picked among the tied, and who that was. Picks count in the order in which they are made.
 * Nothing can be recorded until the dialog has said what it leads to.
 */
export function TieDialog({ id, tie, isFurther, ...dialog }: TieDialogProps): ReactNode {
  const { contest, title, purpose, places, among, stake, ask_for: askFor } = tie;
  const t = useTranslations('decisions.tie');
  const language = useLocale();
  const name = useId();
  const group = useRef<HTMLFieldSetElement>(null);
  const byInput = useRef<HTMLInputElement>(null);
  const [chosen, setChosen] = useState<number[]>([]);
  const [by, setBy] = useState('');
  const [isChecked, setIsChecked] = useState(false);
  const hasPicks = chosen.length === places;
  const hasBy = by.trim() !== '';
  const picked = picksFor(tie, chosen);
  const listed = listedConsequence(tie, chosen);
  const asked = useQuery({ ...consequenceQuery(id, tie, picked, language), enabled: hasPicks && listed === undefined });
  const consequence = listed ?? asked.data;

  const press = (index: number): void =>
    setChosen(places === 1 ? [index] : chosen.includes(index) ? chosen.filter((other) => other !== index) : [...chosen, index]);
  const isReady = (): boolean => {
    setIsChecked(true);
    if (!hasPicks) group.current?.querySelector('input')?.focus();
    else if (!hasBy) byInput.current?.focus();
    else if (asked.isError) void asked.refetch();
    return hasPicks && hasBy && Boolean(consequence);
  };
  const run = () => decideTie(id, { contest, picked, by: by.trim(), among: among.map(({ index }) => index) });

  return (
    <ActionDialog {...dialog} title={t(isFurther ? 'furtherTitle' : 'title')} action={t('action')} isReady={isReady} run={run}>
      {isFurther && <Notice tone="success">{t('another')}</Notice>}
      <p>{t('lead', { title })}</p>
      <UnansweredWithdrawals id={id} />
      {stake && !askFor && <p>{stake}</p>}
      <fieldset ref={group} aria-describedby={isChecked && !hasPicks ? `${name}-error` : undefined}>
        <legend className="field-legend">
          {t(`ask.${askFor ?? purpose}`, { count: places })} {places > 1 && t('inOrder')}
        </legend>
        {among.map(({ index, name: tied, figure }) => {
          const hint = listedConsequence(tie, [index]);
          return (
            <Fragment key={index}>
              <label className="check">
                <input
                  type={places === 1 ? 'radio' : 'checkbox'}
                  name={name}
                  checked={chosen.includes(index)}
                  aria-describedby={hint ? `${name}-${index}` : undefined}
                  onChange={() => press(index)}
                />
                {figure ? `${tied}: ${figure}` : tied}
                {places > 1 && chosen.includes(index) && ` (${chosen.indexOf(index) + 1})`}
              </label>
              {hint && (
                <p id={`${name}-${index}`} className="field-hint" style={UNDER_CHOICE}>
                  {hint}
                </p>
              )}
            </Fragment>
          );
        })}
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
      <div role="status">{hasPicks && <Consequence text={consequence} error={asked.error} />}</div>
      <p>{t('forGood')}</p>
    </ActionDialog>
  );
}

/** `text` is undefined while the server counts, and null if the count has moved on. */
function Consequence({ text, error }: { text: string | null | undefined; error: Error | null }): ReactNode {
  const t = useTranslations('decisions.tie');
  if (text) return <Notice tone="warning">{text}</Notice>;
  if (error) return <AdminProblem error={error} />;
  return <p>{t(text === null ? 'movedOn' : 'counting')}</p>;
}
