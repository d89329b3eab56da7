import { useTranslations } from 'use-intl';
import { MAX_SEATS } from '../methods';
import { MAX_POINTS, type Slip } from './slips';

export function useSlipText(): (slip: Slip | undefined) => string | undefined {
  const t = useTranslations('ownRules.slips');
  return (slip) => slip && t(slip, { most: slip === 'points' ? MAX_POINTS : MAX_SEATS });
}
