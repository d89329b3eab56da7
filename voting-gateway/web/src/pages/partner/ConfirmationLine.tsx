import { useTranslations } from 'use-intl';

export default function ConfirmationLine({ name }: { name: string }) {
  const t = useTranslations('sealed');
  return <p className="stub-verified small">{t('confirmed', { name })}</p>;
}
