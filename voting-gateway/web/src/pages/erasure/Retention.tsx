import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { MAX_RETENTION_DAYS } from 'voting-sdk/api/limits';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { ActionDialog } from '../admin/ActionDialog';
import { AdminProblem } from '../admin/AdminProblem';
import { retentionQuery, setRetention } from './service';

/** The organisation's retention period, for administrators. */
export function Retention(): ReactElement {
  const query = useQuery(retentionQuery);
  return (
    <Loaded query={query} blocks={1}>
      {({ days }) => <Form key={days} current={days} />}
    </Loaded>
  );
}

function Form({ current }: { current: number | undefined }): ReactElement {
  const t = useTranslations('erasure.retention');
  const queries = useQueryClient();
  const [typed, setTyped] = useState(current?.toString() ?? '');
  const [step, setStep] = useState<'typing' | 'invalid' | 'asking'>('typing');
  const days = Number(typed);
  const refresh = (): void => {
    setStep('typing');
    for (const key of ['retention', 'erasure']) void queries.invalidateQueries({ queryKey: [key] });
  };
  const turningOff = useMutation({ mutationFn: () => setRetention(undefined), onSuccess: refresh });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setStep(Number.isInteger(days) && days >= 1 && days <= MAX_RETENTION_DAYS ? 'asking' : 'invalid');
  };
  return (
    <div className="stack">
      <p role="status">{current === undefined ? t('isOff') : t('isOn', { count: current })}</p>
      <form className="stack" noValidate onSubmit={submit}>
        <Field
          label={t('days')}
          inputMode="numeric"
          error={step === 'invalid' ? t('invalid', { max: MAX_RETENTION_DAYS }) : undefined}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
        <div className="row">
          <Button type="submit" variant="primary">
            {t('save')}
          </Button>
          {current !== undefined && (
            <Button variant="quiet" busy={turningOff.isPending} onClick={() => turningOff.mutate()}>
              {t('turnOff')}
            </Button>
          )}
        </div>
      </form>
      {turningOff.error && <AdminProblem error={turningOff.error} />}
      {step === 'asking' && (
        <ActionDialog
          title={t('ask', { count: days })}
          action={t('confirm')}
          run={() => setRetention(days)}
          onDone={refresh}
          onFailed={() => undefined}
          onLeave={() => setStep('typing')}
        >
          <p>{t('body')}</p>
        </ActionDialog>
      )}
    </div>
  );
}
