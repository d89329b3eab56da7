import { type FormEvent, type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation } from 'wouter';
import { loginPath } from '../app/Guard';
import { Button, ButtonLink } from '../ui/Button';
import { Field } from '../ui/Field';

/** The main action of a visitor who is not signed in. A code names its election or meeting, so there is nothing to choose first. */
export function CodeCard(): ReactNode {
  const t = useTranslations('enter');
  const [, navigate] = useLocation();
  const [code, setCode] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // The page for codes takes over, which keeps its scripts out of the first load.
    navigate('/vote', { state: { code } });
  };
  return (
    <form className="card stack" onSubmit={submit}>
      <h2>{t('home')}</h2>
      <Field
        label={t('code')}
        hint={t('where')}
        mono
        required
        autoComplete="off"
        autoCapitalize="characters"
        spellCheck={false}
        value={code}
        onChange={({ target }) => setCode(target.value)}
      />
      <div className="row">
        <Button type="submit" variant="primary" large className="stretch">
          {t('submit')}
        </Button>
        <ButtonLink to="/vote?lost" variant="quiet">
          {t('lost')}
        </ButtonLink>
        <ButtonLink to={loginPath('/app/elections')} variant="quiet">
          {t('account')}
        </ButtonLink>
      </div>
    </form>
  );
}
