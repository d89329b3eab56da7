import { useTranslations } from 'use-intl';
import { Field } from '../../ui/Field';

/** Fits the gateway's limit in any script. A name that it refused would leave a useless passkey on the device. */
const MAX_NAME = 60;

/** The input for the name of a passkey or token. */
export function NameField({ hint, value, onChange }: { hint?: string; value: string; onChange: (value: string) => void }) {
  const t = useTranslations('security');
  return <Field label={t('name')} hint={hint} autoComplete="off" required pattern=".*\S.*" maxLength={MAX_NAME} value={value} onChange={(event) => onChange(event.target.value)} />;
}
