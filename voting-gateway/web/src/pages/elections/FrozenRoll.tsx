import { useTranslations } from 'use-intl';

/** A definition-list row with the root hash of a frozen roll. */
export function FrozenRoll({ root }: { root: string | undefined }) {
  const t = useTranslations('election');
  if (root === undefined) return null;
  return (
    <>
      <dt>{t('frozenRoll')}</dt>
      <dd>
        {t('frozenRollHint')}
        <br />
        <span className="mono small">{root}</span>
      </dd>
    </>
  );
}
