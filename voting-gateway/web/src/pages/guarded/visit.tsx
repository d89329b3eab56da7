/** What the partner's pages share: who is speaking, the code from a mail, and what to say if a link leads nowhere. */
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { useParams } from 'wouter';
import { useOrganisation } from '../../app/organisation';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { TimeText } from '../../ui/TimeText';
import { guardedQuery } from './service';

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
    if (what === 'link') return <DeadLink title={title} />;
    return (
      <Page key="missing" title={t('election.title', { partner })} narrow>
        <p>{t('election.body', { partner })}</p>
        <p>{t('election.advice', { partner })}</p>
      </Page>
    );
  }
  return (
    <Page title={title} narrow>
      <Loaded query={query}>{children}</Loaded>
    </Page>
  );
}

/** An erasure leaves no trace of a link's code, so only the election's page can tell when it was. That may be for members only. */
function DeadLink({ title }: { title: string }): ReactNode {
  const { id = '' } = useParams();
  const t = useTranslations('guarded');
  const partner = usePartnerName();
  const query = useQuery({ ...guardedQuery(id), refetchInterval: false, retry: false });
  const { data: guarded } = query;
  const erasedAt = guarded?.standing.erased_at;
  if (query.isLoading) {
    return (
      <Page title={title} narrow>
        <Loaded query={query}>{() => null}</Loaded>
      </Page>
    );
  }
  if (!guarded || !erasedAt) {
    return (
      <Page key="missing" title={t('missing.link.title')} narrow>
        <p>{t('missing.link.body', { partner })}</p>
        <p>{t('missing.link.advice')}</p>
      </Page>
    );
  }
  const { objections, notices } = guarded.standing;
  const until = notices?.objections_until;
  return (
    <Page key="expired" title={t('missing.expired.title')} narrow>
      <p>
        {t.rich('missing.expired.body', { partner, title: guarded.title, time: () => <TimeText iso={erasedAt} /> })}{' '}
        {objections !== undefined && !until && t('missing.expired.objections')}
      </p>
      <p>{t('members.turnTo', { home: guarded.home_name })}</p>
    </Page>
  );
}
