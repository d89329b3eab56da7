import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { networkQuery } from '../../services/network';

/** Says how much the authorities’ signatures are worth. It belongs wherever a page counts them. */
export function Operators() {
  const t = useTranslations('receipt');
  const { data: network, isPending } = useQuery(networkQuery);
  if (isPending) return null;
  return <p>{t(network?.single_server ? 'oneOperator' : 'someOperators')}</p>;
}
