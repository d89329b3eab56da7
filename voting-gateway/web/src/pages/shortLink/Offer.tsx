import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { session } from '../../session';
import { Notice } from '../../ui/Notice';
import { BackButton } from './BackButton';

/** The way back, with an explanation once the short link's session has ended. */
export default function Offer({ code, isMain }: { code: string; isMain?: boolean }): ReactNode {
  const t = useTranslations('mistakes.short');
  if (code !== session.refusedCode) return <BackButton code={code} isMain={isMain} />;
  return (
    <Notice>
      <p>
        {t('ended')} {t('counts')}
      </p>
      <BackButton code={code} />
    </Notice>
  );
}
