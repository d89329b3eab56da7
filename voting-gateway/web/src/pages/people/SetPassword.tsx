/** Sets a password with the token of a setup link. */
import { useMutation } from '@tanstack/react-query';
import { useEffect, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation } from 'wouter';
import '../../styles/admin.css';
import { problemFrom } from '../../api/problem';
import { session } from '../../session';
import { Button, ButtonLink } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { toast } from '../../ui/toasts';
import { missing } from './password';
import { setPassword } from './service';
import { forgetToken, takeToken } from './token';

export default function SetPassword() {
  const t = useTranslations('people.password');
  const [token, setToken] = useState(takeToken);
  // Opening a newer link in this window changes only the fragment.
  useEffect(() => {
    const take = (): void => setToken(takeToken());
    addEventListener('hashchange', take);
    return () => removeEventListener('hashchange', take);
  }, []);
  return (
    <Page title={t('title')} lead={t('lead')} narrow>
      {token === '' ? (
        <Notice>
          <p>{t('noToken')}</p>
          <ButtonLink to="/app/forgotten">{t('another')}</ButtonLink>
        </Notice>
      ) : (
        <Form key={token} token={token} />
      )}
    </Page>
  );
}

function Form({ token }: { token: string }) {
  const t = useTranslations('people.password');
  const [, navigate] = useLocation();
  const [password, change] = useState('');
  const [isShown, show] = useState(false);
  const setting = useMutation({
    mutationFn: () => session.begin(() => setPassword(token, password)),
    onSuccess: ({ roles }) => {
      forgetToken();
      navigate(roles.some((role) => role === 'admin' || role === 'organiser') ? '/app/admin' : '/app/elections', { replace: true });
      toast(t('done'));
    },
  });
  const lacks = missing(password);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (lacks === 0 && !setting.isPending) setting.mutate();
  };
  return (
    <form className="card stack" onSubmit={submit}>
      {setting.error && (
        <>
          <ProblemNotice error={setting.error} urgent />
          {problemFrom(setting.error).code === 'invalid_setup_link' && <ButtonLink to="/app/forgotten">{t('another')}</ButtonLink>}
        </>
      )}
      <div className="stack-tight">
        <Field
          label={t('label')}
          type={isShown ? 'text' : 'password'}
          autoComplete="new-password"
          autoCapitalize="none"
          spellCheck={false}
          required
          value={password}
          onChange={(event) => change(event.target.value)}
        />
        <p className="small muted" role="status">
          {lacks > 0 ? t('missing', { count: lacks }) : t('enough')}
        </p>
        <label className="check">
          <input type="checkbox" checked={isShown} onChange={(event) => show(event.target.checked)} />
          {t('show')}
        </label>
      </div>
      <Button type="submit" variant="primary" large busy={setting.isPending} aria-disabled={lacks > 0 || undefined}>
        {t('submit')}
      </Button>
    </form>
  );
}
