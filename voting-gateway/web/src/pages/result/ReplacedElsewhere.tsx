/** Says how many voters had a ballot replaced from another device. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election, ElectionResult } from 'voting-sdk/api/types';
import { getResults } from '../../services/results';
import { formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';

export function ReplacedElsewhere({ voters }: { voters: number | undefined }): ReactNode {
  const t = useTranslations('result');
  const region = useRegion();
  return voters ? <p>{t('replacedElsewhere', { voters: formatNumber(voters, region) })}</p> : null;
}

/** A result from the live channel lacks the number, so it is fetched if any ballot can have been replaced. */
export function useReplacedElsewhere({ id, revote }: Election, result: ElectionResult): number | undefined {
  const { data } = useQuery({
    queryKey: ['results', id, 'replaced'],
    queryFn: () => getResults(id),
    enabled: result.final && revote === 'last-counts' && result.replaced_elsewhere === undefined,
    staleTime: Infinity,
  });
  return result.replaced_elsewhere ?? data?.replaced_elsewhere;
}
