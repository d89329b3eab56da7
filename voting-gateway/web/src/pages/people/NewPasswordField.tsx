import { useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/admin.css';
import { Field } from '../../ui/Field';
import { missing } from './password';

/** The input for a new password. It counts the missing characters, and can show what was typed. */
export function NewPasswordField({ value, onChange }: { value: string; onChange: (value: string) => void }) {
  const t = useTranslations('people.password');
  const [isShown, show] = useState(false);
  const lacks = missing(value);
  return (
    <div className="stack-tight">
      <Field
        label={t('label')}
        type={isShown ? 'text' : 'password'}
        autoComplete="new-password"
        autoCapitalize="none"
        spellCheck={false}
        required
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
      <p className="small muted" role="status">
        {lacks > 0 ? t('missing', { count: lacks }) : t('enough')}
      </p>
      <label className="check">
        <input type="checkbox" checked={isShown} onChange={(event) => show(event.target.checked)} />
        {t('show')}
      </label>
    </div>
  );
}
