import { useTranslations } from 'use-intl';
import type { Method } from 'voting-sdk/api/types';
import type { MessageKey } from '../../i18n/messages';
import { SelectField } from './fields';
import { settingsOf, type SettingValues } from './settings';

interface SettingFieldsProps {
  method: Method;
  /** Whether to offer the settings for paper ballots, such as overvotes. */
  onPaper: boolean;
  /** The one setting to offer, if not all of them. */
  only?: keyof SettingValues;
  settings: SettingValues;
  onChange: (settings: SettingValues) => void;
}

/** A select field for each setting of a count method. */
export function SettingFields({ method, onPaper, only, settings, onChange }: SettingFieldsProps) {
  const t = useTranslations();
  const words = (name: string, value: string): string => t(`admin.questions.settings.${name}.${value}` as MessageKey);
  const offered = settingsOf(method, onPaper).filter(([name]) => only === undefined || name === only);
  return offered.map(([name, values]) => (
    <SelectField
      key={name}
      label={words(name, 'title')}
      value={settings[name] ?? ''}
      options={[{ value: '', label: t('admin.questions.asUsual') }, ...values.map((value) => ({ value, label: words(name, value) }))]}
      onChange={(value) => onChange({ ...settings, [name]: value })}
    />
  ));
}
