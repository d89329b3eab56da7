/** The most and the fewest seats for candidates who share a label. */
import { type ReactNode, useRef } from 'react';
import { useTranslations } from 'use-intl';
import type { Limit } from 'voting-sdk/bylaws/types';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { NumberField, SelectField } from '../fields';
import { MAX_SEATS } from '../methods';
import { useRefocus } from '../useRefocus';
import { transfersVotes } from './document';
import type { ControlProps } from './parts';
import { limitSlips } from './slips';
import { useSlipText } from './useSlipText';

/** The ledger's limit. */
const MAX_LIMITS = 16;

export function LimitFields({ id, question: { method, rules }, onRules }: ControlProps): ReactNode {
  const t = useTranslations('ownRules.limits');
  const root = useRef<HTMLDivElement>(null);
  const refocus = useRefocus(root);
  const { limits = [], stv_limits: way } = rules;
  const change = (next: Limit[], focus: string): void => {
    refocus(focus);
    onRules({ limits: next });
  };
  return (
    <div id={`${id}.limits`} className="stack" ref={root}>
      {limits.map((limit, place) => (
        <LimitRow
          // biome-ignore lint/suspicious/noArrayIndexKey: a limit is known by its place.
          key={place}
          id={`${id}.limits[${place}]`}
          limit={limit}
          number={place + 1}
          onChange={(changes) => onRules({ limits: limits.map((one) => (one === limit ? { ...one, ...changes } : one)) })}
          onRemove={() =>
            change(
              limits.filter((one) => one !== limit),
              'add-limit',
            )
          }
        />
      ))}
      {limits.length > 0 && transfersVotes(method) && (
        <SelectField
          id={`${id}.stv_limits`}
          label={t('way')}
          hint={t('wayHint')}
          value={way ?? ''}
          options={(['', 'move-up', 'recount'] as const).map((value) => ({ value, label: t(`ways.${value || 'none'}`) }))}
          onChange={(chosen) => onRules({ stv_limits: chosen || undefined })}
        />
      )}
      <div className="stack-tight">
        <div>
          <Button
            data-focus="add-limit"
            aria-disabled={limits.length >= MAX_LIMITS}
            onClick={() => change([...limits, { label: '' }], `limit-${limits.length + 1}`)}
          >
            {t('add')}
          </Button>
        </div>
        <p className="field-hint">{t('hint')}</p>
      </div>
    </div>
  );
}

interface LimitRowProps {
  id: string;
  limit: Limit;
  number: number;
  onChange: (changes: Partial<Limit>) => void;
  onRemove: () => void;
}

function LimitRow({ id, limit, number, onChange, onRemove }: LimitRowProps): ReactNode {
  const t = useTranslations('ownRules.limits');
  const textOf = useSlipText();
  const slips = limitSlips(limit);
  return (
    <fieldset id={id} className="stack-tight">
      <legend className="field-legend">{t('title', { number })}</legend>
      <div className="pairs">
        <Field
          label={t('label')}
          hint={t('labelHint')}
          error={textOf(slips.label)}
          data-focus={`limit-${number}`}
          value={limit.label}
          autoComplete="off"
          onChange={({ target }) => onChange({ label: target.value })}
        />
        <Field
          label={t('value')}
          hint={t('valueHint')}
          value={limit.value ?? ''}
          autoComplete="off"
          onChange={({ target }) => onChange({ value: target.value })}
        />
      </div>
      <div className="numbers">
        {(['at_most', 'at_least'] as const).map((bound) => (
          <NumberField
            key={bound}
            label={t(bound)}
            error={textOf(slips[bound])}
            value={limit[bound] ?? null}
            min={0}
            max={MAX_SEATS}
            onChange={(seats) => onChange({ [bound]: seats ?? undefined })}
          />
        ))}
      </div>
      <div>
        <Button variant="quiet" onClick={onRemove}>
          {t('remove', { number })}
        </Button>
      </div>
    </fieldset>
  );
}
