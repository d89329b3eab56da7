import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { NewPasswordField } from '../people/NewPasswordField';
import { missing } from '../people/password';
import { Change } from './Change';
import { Card } from './layout';
import { changePassword } from './service';

export function Password({ email }: { email: string }) {
  const t = useTranslations('security.password');
  const [password, setPassword] = useState('');
  const forget = (): void => setPassword('');
  return (
    <Card title={t('title')} lead={t('lead')}>
      <div className="row">
        <Change title={t('change')} action={t('submit')} isReady={missing(password) === 0} onOpen={forget} run={() => changePassword(password)} done={t('changed')} onDone={forget}>
          <p>{t('body')}</p>
          {/* Tells password managers which entry to update. */}
          <input hidden readOnly autoComplete="username" value={email} />
          <NewPasswordField value={password} onChange={setPassword} />
        </Change>
      </div>
    </Card>
  );
}
