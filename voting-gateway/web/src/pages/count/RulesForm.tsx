/** The form for the count rules: method, seats, withdrawals and advanced settings. */
import { useTranslations } from 'use-intl';
import type { Method } from 'voting-sdk/api/types';
import { METHODS, TITLES } from 'voting-sdk/api/counting';
import { factsOf, formOf, hasThresholds } from 'voting-sdk/ballot/form';
import type { MessageKey } from '../../i18n/messages';
import { useMethodTitle } from '../../i18n/methods';
import { Button } from '../../ui/Button';
import { Details } from '../../ui/Details';
import { Field } from '../../ui/Field';
import { NumberField, SelectField } from '../admin/fields';
import { maxSeats } from '../admin/methods';
import { SettingFields } from '../admin/SettingFields';
import { useMethodHint } from '../admin/useMethodHint';
import { CHOICES, defaultMethod, type CountOptions, type FileSummary } from './protocol';
import { CheckList, namesAt, placesOf } from './CheckList';

interface MethodFieldProps {
  value: Method | undefined;
  /** The detected method. Methods with the same ballot form also fit. */
  fits?: Method;
  onChange: (method: Method) => void;
}

/** Selects a method. Those that fit the ballots come first. */
export function MethodField({ value, fits, onChange }: MethodFieldProps) {
  const t = useTranslations();
  const titleOf = useMethodTitle(TITLES);
  const hintOf = useMethodHint();
  const isFit = (method: Method): boolean => fits === undefined || formOf(method) === formOf(fits);
  const option = (method: Method) => ({ value: method, label: titleOf(method) });
  const others = METHODS.filter((method) => !isFit(method)).map(option);
  return (
    <SelectField<Method | ''>
      label={t('count.settings.method')}
      hint={fits && value && hintOf(value)}
      value={value ?? ''}
      options={[...(value ? [] : [{ value: '' as const, label: t('count.pick') }]), ...METHODS.filter(isFit).map(option)]}
      more={others.length > 0 ? { label: t('count.otherMethods'), options: others } : undefined}
      onChange={(method) => method && onChange(method)}
    />
  );
}

interface RulesFormProps {
  summary: FileSummary;
  fits: Method;
  options: CountOptions;
  isBusy: boolean;
  onChange: (options: CountOptions) => void;
  onCount: () => void;
}

export function RulesForm({ summary, fits, options, isBusy, onChange, onCount }: RulesFormProps) {
  const t = useTranslations('count');
  const words = useTranslations();
  const seats = options.seats ?? summary.seats ?? 1;
  const method = options.method ?? defaultMethod(summary, seats);
  const set = (changes: CountOptions): void => onChange({ ...options, ...changes });
  const isTooMany = factsOf(method).oneSeat && seats > 1;
  const choices = CHOICES.filter(({ concerns }) => concerns?.(summary) ?? true);
  return (
    <form
      className="card stack rules"
      aria-labelledby="rules"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isBusy && !isTooMany) onCount();
      }}
    >
      <h2 id="rules" className="h3">
        {t('how')}
      </h2>
      <div className="pairs">
        <MethodField value={method} fits={fits} onChange={(chosen) => set({ method: chosen })} />
        <NumberField
          label={t('settings.seats')}
          hint=""
          error={isTooMany ? t('oneSeat') : undefined}
          value={options.seats ?? null}
          defaultValue={summary.seats ?? 1}
          max={maxSeats(method, summary.candidates.length)}
          onChange={(number) => set({ seats: number ?? undefined })}
        />
      </div>
      <Details title={t('settings.withdrawn')}>
        <CheckList
          legend={t('withdrawnHint')}
          names={summary.candidates}
          ticked={placesOf(options.withdrawn ?? [], summary.candidates)}
          fixed={placesOf(summary.withdrawn, summary.candidates)}
          onChange={(places) => set({ withdrawn: namesAt(places, summary.candidates) })}
        />
      </Details>
      <Details title={t('moreRules')}>
        <div className="pairs">
          {choices.map(({ name, values }) => [name, values(method)] as const).filter(([, values]) => values.length > 1).map(([name, values]) => (
            <SelectField
              key={name}
              label={words(`count.choices.${name}.title` as MessageKey)}
              value={String(options[name] ?? values[0])}
              options={values.map((value) => ({ value, label: words(`count.choices.${name}.${value}` as MessageKey) }))}
              onChange={(value) => set({ [name]: value })}
            />
          ))}
          <SettingFields method={method} onPaper settings={options.settings ?? {}} onChange={(settings) => set({ settings })} />
          {hasThresholds(method) && (
            <>
              <NumberField
                label={t('settings.quorum')}
                hint={t('quorumHint')}
                value={options.quorum_percent ?? null}
                defaultValue={0}
                min={0}
                max={100}
                onChange={(number) => set({ quorum_percent: number ?? undefined })}
              />
              <Field
                label={t('settings.roll')}
                hint={t('rollHint')}
                type="number"
                inputMode="numeric"
                min={1}
                value={options.roll ?? ''}
                onChange={({ target }) => set({ roll: target.value === '' ? undefined : Number(target.value) })}
              />
            </>
          )}
          <Field label={t('settings.title')} value={options.title ?? ''} placeholder={summary.title} onChange={({ target }) => set({ title: target.value })} />
          <Field label={t('settings.tieOrder')} hint={t('tieOrderHint')} value={options.tie_order ?? ''} onChange={({ target }) => set({ tie_order: target.value })} />
          <Field label={t('settings.seed')} hint={t('seedHint')} value={options.seed ?? ''} onChange={({ target }) => set({ seed: target.value })} />
        </div>
      </Details>
      <div>
        <Button type="submit" variant="primary" large busy={isBusy}>
          {t('count')}
        </Button>
      </div>
    </form>
  );
}
