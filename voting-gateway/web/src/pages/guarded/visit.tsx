/** What the partner's pages share: who is speaking, the code from a mail, and what to say if a link leads nowhere. */
import type { UseQueryResult } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { useOrganisation } from '../../app/organisation';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';

/** The organisation that operates this server. */
export const usePartnerName = (): string => useOrganisation().name || location.host;

/** Shorter fragments are anchors, such as that of the link that skips the header. */
const linkedCode = (): string | undefined => /^#([\w.-]{12,})/.exec(location.hash)?.[1];

/** Returns the code in the link from a mail. Two such links differ only after the `#`, so opening another loads no page. */
export function useLinkedCode(): string {
  const [code, setCode] = useState(linkedCode() ?? '');
  useEffect(() => {
    const take = (): void => setCode((known) => linkedCode() ?? known);
    addEventListener('hashchange', take);
    return () => removeEventListener('hashchange', take);
  }, []);
  return code;
}

interface FoundProps<T> {
  query: UseQueryResult<T>;
  /** The heading while loading or after an error. */
  title: string;
  what: 'election' | 'link';
  children: (data: T) => ReactNode;
}

/** Like `LoadedPage`, which would send a lost visitor to this server's own elections. */
export function Found<T>({ query, title, what, children }: FoundProps<T>): ReactNode {
  const t = useTranslations('guarded.missing');
  const partner = usePartnerName();
  if (query.data !== undefined) return children(query.data);
  const status = query.error ? problemFrom(query.error).status : 0;
  if (status === 404 || status === 400) {
    return (
      <Page key="missing" title={t(`${what}.title`, { partner })} narrow>
        <p>{t(`${what}.body`, { partner })}</p>
        {what === 'election' && <p>{t('election.advice', { partner })}</p>}
      </Page>
    );
  }
  return (
    <Page title={title} narrow>
      <Loaded query={query}>{children}</Loaded>
    </Page>
  );
}
