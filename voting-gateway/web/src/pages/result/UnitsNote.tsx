import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';

/** Warns that the figures may be parts of votes, if nobody knows the roll's decimals any more. */
export function UnitsNote({ election }: { election: Election }) {
  const t = useTranslations('result');
  return election.weight_decimals_unknown ? <p className="small">{t('unitsUnknown')}</p> : null;
}
