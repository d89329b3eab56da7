import { useTranslations } from 'use-intl';

/** Returns a function that puts the gateway's name of a device into words. */
export function useDeviceName(): (device?: string) => string {
  const t = useTranslations('security.sessions');
  return (device = '?') => (device === '?' ? t('unknown') : device === 'voting' ? t('commandLine') : device);
}
