/** Words each way in which a recorded ballot stops counting. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Fate } from 'voting-sdk/vote/fate';
import { Notice } from '../../ui/Notice';

export default function FateReason({ fate }: { fate: Exclude<Fate, 'counts'> }): ReactNode {
  const t = useTranslations('fate');
  // A later server may have further words.
  const known = t.has(`${fate}.title`) ? fate : 'other';
  return (
    <Notice tone="warning" title={t(`${known}.title`)} urgent>
      <p>{t(`${known}.body`)}</p>
    </Notice>
  );
}
