/** What the number of objections is worth: how many members were told, and until when they can object. It needs the texts `partner`. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { serverNow } from '../../api/http';
import { formatWithZone } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import type { Standing } from './service';

export function Told({ name, standing }: { name: string; standing: Pick<Standing, 'notices' | 'erased_at'> }): ReactNode {
  const t = useTranslations('partner.told');
  const region = useRegion();
  const { notices } = standing;
  // A partner of release 0.1.3 counts no emails, and takes objections until it erases the addresses.
  const until = notices?.objections_until ?? standing.erased_at;
  let period = notices ? t('days', { days: notices.objection_days }) : t('untilErased');
  if (until) period = t(Date.parse(until) > serverNow() ? 'until' : 'over', { until: formatWithZone(until, region) });
  return (
    <>
      {notices ? t('count', { name, told: notices.told, members: notices.members }) : t('unknown', { partner: name })} {period}
    </>
  );
}
