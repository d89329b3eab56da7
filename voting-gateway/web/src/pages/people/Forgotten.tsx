/** Requests a link for setting a new password. */
import { useMutation } from '@tanstack/react-query';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { askForLink } from './service';

export default function Forgotten() {
  const t = useTranslations('people');
  const [email, change] = useState('');
  const asking = useMutation({ mutationFn: askForLink });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!asking.isPending) asking.mutate(email.trim());
  };
  return (
    <Page title={t('forgotten.title')} lead={t('forgotten.lead')} back={{ to: '/app/login', label: t('forgotten.back') }} narrow>
      {asking.isSuccess ? (
        <Notice tone="success" title={t('forgotten.sentTitle')} urgent>
          <p>{t('forgotten.sent', { email: asking.variables })}</p>
        </Notice>
      ) : (
        <form className="card stack" onSubmit={submit}>
          {asking.error && <ProblemNotice error={asking.error} urgent />}
          <Field label={t('email')} type="email" autoComplete="username" required value={email} onChange={(event) => change(event.target.value)} />
          <Button type="submit" variant="primary" large busy={asking.isPending}>
            {t('forgotten.submit')}
          </Button>
        </form>
      )}
    </Page>
  );
}
