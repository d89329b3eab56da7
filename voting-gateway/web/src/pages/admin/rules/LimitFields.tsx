/** The most and the fewest seats for candidates who share a label. */
import { type ReactNode, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { transfersVotes } from 'voting-sdk/ballot/form';
import type { Limit } from 'voting-sdk/bylaws/types';
import { Field } from '../../../ui/Field';
import { NumberField, SelectField } from '../fields';
import { MAX_SEATS } from '../methods';
import type { OptionDraft, QuestionDraft } from '../model';
import { relabelled } from './controls';
import { isReservation } from './document';
import type { ControlProps } from './parts';
import { limitSlips } from './slips';
import { useSlipText } from './useSlipText';

type LimitProps = ControlProps & { limit: Limit; at: number };

export function LimitFields({ id, question, limit, at, onRules, onChange }: LimitProps): ReactNode {
  const t = useTranslations('ownRules.limits');
  const reserved = useTranslations('admin.ruleList.reserved');
  const textOf = useSlipText();
  const { limits = [], stv_limits: way } = question.rules;
  // The fields must not change while the user replaces a figure.
  const [isReserved] = useState(isReservation(limit));
  const slips = limitSlips(limit);
  const path = `${id}.limits[${at}]`;
  const change = (changes: Partial<Limit>): void =>
    onRules({ limits: limits.map((one, place) => (place === at ? { ...one, ...changes } : one)) });
  // Each key starts from the question as it was before the first. On its way, the name may be empty, or that of another label.
  const renaming = useRef<{ from: QuestionDraft; options: OptionDraft[] }>(null);
  const rename = (label: string): void => {
    change({ label });
    if (!isReserved) return;
    const from = renaming.current?.options === question.options ? renaming.current.from : question;
    const options = relabelled(from, at, label);
    renaming.current = { from, options };
    onChange({ options });
  };
  return (
    <>
      <div id={path} className="pairs">
        <Field
          label={t('label')}
          hint={isReserved ? reserved('labelHint') : t('labelHint')}
          error={isReserved && !limit.value ? undefined : textOf(slips.label)}
          value={limit.label}
          autoComplete="off"
          onChange={({ target }) => rename(target.value)}
        />
        <Field
          label={isReserved ? reserved('value') : t('value')}
          hint={isReserved ? reserved('valueHint') : t('valueHint')}
          value={limit.value ?? ''}
          autoComplete="off"
          onChange={({ target }) => change({ value: target.value })}
        />
      </div>
      <div className="numbers">
        {(isReserved ? (['at_least'] as const) : (['at_most', 'at_least'] as const)).map((bound) => (
          <NumberField
            key={bound}
            label={t(bound)}
            error={textOf(slips[bound])}
            value={limit[bound] ?? null}
            min={0}
            max={MAX_SEATS}
            onChange={(seats) => change({ [bound]: seats ?? undefined })}
          />
        ))}
      </div>
      {transfersVotes(question.method) && (
        <SelectField
          id={`${id}.stv_limits`}
          label={t('way')}
          hint={t('wayHint')}
          value={way ?? ''}
          options={(['', 'move-up', 'recount'] as const).map((value) => ({ value, label: t(`ways.${value || 'none'}`) }))}
          onChange={(chosen) => onRules({ stv_limits: chosen || undefined })}
        />
      )}
    </>
  );
}
