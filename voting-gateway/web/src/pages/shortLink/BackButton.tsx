import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { publicApi, responseBody } from '../../api/http';

/** Leads to the address that the gateway has for a short link or its token. The page's own address never decides that. */
export function BackButton({ code, isMain = false }: { code: string; isMain?: boolean }): ReactNode {
  const t = useTranslations('mistakes.short');
  const { data } = useQuery({
    queryKey: ['returnAddress', code],
    queryFn: () => responseBody(publicApi.POST('/auth/link/return', { body: { code } })),
  });
  if (!data?.return_to) return null;
  return (
    <p className="no-print">
      <a className={isMain ? 'button button-primary button-large' : 'button'} href={data.return_to} rel="noreferrer">
        {t('back', { host: new URL(data.return_to).host })}
      </a>
    </p>
  );
}
