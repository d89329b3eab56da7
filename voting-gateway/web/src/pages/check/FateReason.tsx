/** Words each way in which a recorded ballot stops counting. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Fate } from 'voting-sdk/vote/fate';
import { Notice } from '../../ui/Notice';

export default function FateReason({ fate, isOwn }: { fate: Exclude<Fate, 'counts'>; isOwn?: boolean }): ReactNode {
  const t = useTranslations('fate');
  // A later server may have further words.
  const known = t.has(`${fate}.title`) ? fate : 'other';
  const key = isOwn && (known === 'replaced-elsewhere' || known === 'left-sealed') ? (`own.${known}` as const) : known;
  return (
    <Notice tone="warning" title={t(`${key}.title`)} urgent>
      <p>{t(`${key}.body`)}</p>
    </Notice>
  );
}
