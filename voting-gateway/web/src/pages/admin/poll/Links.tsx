/** The links of an open election that no email carries, and the way to close it. A quick vote arrives here. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election, VotingLink } from 'voting-sdk/api/types';
import { Link, Redirect, useParams } from 'wouter';
import { confirmedAtFirst } from '../../../api/client';
import { HOME } from '../../../basePath';
import { CopyButton } from '../../../ui/CopyButton';
import { Field } from '../../../ui/Field';
import { Loaded } from '../../../ui/Loaded';
import { getLinks, needsLetter } from '../../letters/service';
import { mailingsQuery } from '../../mail/service';
import { ActButton } from '../ActButton';
import { BackupWarning } from '../BackupWarning';
import { ElectionFrame } from '../frame/ElectionFrame';
import { VoterPages } from '../frame/VoterPages';

/** The most links that are shown one by one. */
const SHOWN_MAX = 100;

export default function Links(): ReactNode {
  const { id = '' } = useParams();
  return (
    <ElectionFrame id={id} tab="voters" hasOwnAction>
      {(election) => (election.phase === 'open' ? <Started election={election} /> : <Redirect to={`/app/admin/${id}`} replace />)}
    </ElectionFrame>
  );
}

function Started({ election }: { election: Election }): ReactNode {
  const { id } = election;
  const t = useTranslations('desk.poll');
  const query = useQuery(mailingsQuery(id));
  return (
    <Loaded query={query}>
      {({ mailings, unreached }) => {
        const isMailed = mailings.some(({ kind }) => kind === 'invitation');
        return (
          <div className="stack">
            <VoterPages election={election} page="links" />
            <h2>{t('started')}</h2>
            <BackupWarning election={election} />
            {isMailed && (
              <p>
                {t('mailed')} <Link href={`/app/admin/${id}/mail`}>{t('toMail')}</Link>
              </p>
            )}
            {(!isMailed || unreached > 0) && <HandOut id={id} isMailed={isMailed} />}
            {election.timing === 'officer' && (
              <>
                <p>{t('closing')}</p>
                <div>
                  <ActButton act="close" variant="secondary" />
                </div>
              </>
            )}
          </div>
        );
      }}
    </Loaded>
  );
}

function HandOut({ id, isMailed }: { id: string; isMailed: boolean }): ReactNode {
  const t = useTranslations('desk.poll');
  // Each listing is in the audit log, so it is fetched once a visit.
  const query = useQuery({
    queryKey: ['poll-links', id],
    queryFn: confirmedAtFirst(() => getLinks(id)),
    staleTime: Infinity,
    gcTime: 0,
  });
  const nameOf = ({ name, label }: VotingLink): string => (name === '' || name === label ? label : `${name} (${label})`);
  const urlOf = ({ url, code }: VotingLink): string => url ?? `${HOME}/vote/${id}#${code}`;
  return (
    <Loaded query={query}>
      {(all) => {
        const links = isMailed ? all.filter(needsLetter) : all;
        return (
          <>
            <p>{t('handOut')}</p>
            <ul className="rows">
              {links.slice(0, SHOWN_MAX).map((link) => (
                <li key={link.label}>
                  <Field label={nameOf(link)} value={urlOf(link)} readOnly mono onFocus={({ target }) => target.select()} />
                  <CopyButton text={urlOf(link)} label={t('copy', { name: link.name || link.label })} />
                </li>
              ))}
            </ul>
            {links.length > SHOWN_MAX && <p>{t('moreLinks', { count: links.length - SHOWN_MAX })}</p>}
            <div>
              <CopyButton text={links.map((link) => `${nameOf(link)}\t${urlOf(link)}`).join('\n')} label={t('copyAll')} />
            </div>
          </>
        );
      }}
    </Loaded>
  );
}
