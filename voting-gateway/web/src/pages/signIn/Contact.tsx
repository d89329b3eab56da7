import { useTranslations } from 'use-intl';

/** Names whom to ask, as a link if it is an e-mail or web address. */
export function Contact({ name }: { name: string }) {
  const t = useTranslations('signIn');
  const href = /^https:\/\/\S+$/.test(name) ? name : /^[^\s@:]+@[^\s@]+$/.test(name) ? `mailto:${name}` : undefined;
  return (
    <p>
      {t('contact')} {href ? <a href={href}>{name}</a> : <strong>{name}</strong>}
    </p>
  );
}
