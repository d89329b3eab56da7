import { useTranslations } from 'use-intl';
import type { Methods } from './service';

/** Says why passkeys do not work here. */
export function NoPasskeys({ methods: { passkey_origin: origin } }: { methods: Methods }) {
  const t = useTranslations('signIn');
  const text = origin === undefined ? t('problems.no_passkeys') : origin === location.origin ? t('passkeysUnsupported') : t('passkeysElsewhere', { origin });
  return <p className="muted">{text}</p>;
}
