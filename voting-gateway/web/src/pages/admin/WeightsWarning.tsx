import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';
import { weighedQuery } from './service';

/** Warns if the weights on an unpublished roll may reveal sealed votes. */
export function WeightsWarning({ id }: { id: string }) {
  const { data } = useQuery(weighedQuery(id));
  return data?.weights_may_reveal ? <RevealingWeights /> : null;
}

export function RevealingWeights() {
  const t = useTranslations('admin.voters');
  return (
    <Notice tone="warning" title={t('weightsTitle')}>
      <p>{t('weightsBody')}</p>
      <p>{t('weightsAdvice')}</p>
    </Notice>
  );
}
