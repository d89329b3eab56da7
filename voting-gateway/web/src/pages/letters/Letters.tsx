/** Letters to print: one sheet for each voter, with the access code of their voting link. */
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import '../../styles/admin.css';
import '../../styles/receipt.css';
import { confirmedAtFirst } from '../../api/client';
import { hasFixedDates } from 'voting-sdk/api/dates';
import type { Election, VotingLink } from 'voting-sdk/api/types';
import { HOME } from '../../basePath';
import { withTexts } from '../../i18n/sections';
import { electionQuery } from '../../services/elections';
import { Button } from '../../ui/Button';
import { LoadedPage } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { BothZones } from '../../ui/TimeText';
import { QrCode } from '../check/QrCode';
import type { EnclosuresProps } from '../paper/Enclosures';
import { getLinks, needsLetter } from './service';

const Enclosures = lazy(() => withTexts<EnclosuresProps>('paper', () => import('../paper/Enclosures')));

export default function Letters() {
  const { id = '' } = useParams();
  const t = useTranslations('admin.letters');
  const election = useQuery(electionQuery(id));
  const links = useQuery({ queryKey: ['links', id], queryFn: confirmedAtFirst(() => getLinks(id)), gcTime: 0 });
  return (
    <LoadedPage query={election} title={t('title')}>
      {(election) => (
        <LoadedPage query={links} title={t('title')}>
          {(links) => <Sheets election={election} links={links} />}
        </LoadedPage>
      )}
    </LoadedPage>
  );
}

function Sheets({ election, links }: { election: Election; links: VotingLink[] }) {
  const t = useTranslations('admin.letters');
  const [forAll, setForAll] = useState(false);
  const [withBallots, setWithBallots] = useState(election.paper !== undefined);
  const unreached = links.filter(needsLetter);
  const shown = forAll ? links : unreached;
  return (
    <>
      <div className="no-print">
        <Page title={t('title')} lead={election.title} back={{ to: `/app/admin/${election.id}`, label: election.meeting ? election.title : t('back') }}>
          <div className="stack">
            <p>{t('lead', { count: unreached.length })}</p>
            <label className="check">
              <input type="checkbox" checked={forAll} onChange={(event) => setForAll(event.target.checked)} />
              {t('forAll', { count: links.length })}
            </label>
            {election.paper && (
              <label className="check">
                <input type="checkbox" checked={withBallots} onChange={(event) => setWithBallots(event.target.checked)} />
                {t('withBallots')}
              </label>
            )}
            <div>
              <Button variant="primary" aria-disabled={shown.length === 0} onClick={() => shown.length > 0 && print()}>
                {t('print')}
              </Button>
            </div>
            <p className="small muted">{t('secret')}</p>
          </div>
        </Page>
      </div>
      {withBallots ? (
        <Suspense>
          <Enclosures election={election} links={shown} letter={(link, more) => <Sheet election={election} link={link} more={more} />} />
        </Suspense>
      ) : (
        shown.map((link) => <Sheet key={link.label} election={election} link={link} />)
      )}
    </>
  );
}

function Sheet({ election, link, more }: { election: Election; link: VotingLink; more?: ReactNode }) {
  const t = useTranslations('admin.letters');
  const own = useTranslations(election.meeting ? 'admin.meetings.letter' : 'admin.letters');
  const url = link.url ?? `${HOME}/vote/${election.id}#${link.code}`;
  return (
    <article className="stack-wide" aria-label={t('of', { name: link.name || link.label })} style={{ breakAfter: 'page', paddingBlock: '2rem' }}>
      <address style={{ whiteSpace: 'pre-line', fontStyle: 'normal', minHeight: '8rem' }}>
        {[link.name, link.postal].filter(Boolean).join('\n') || link.label}
      </address>
      <h2>{election.title}</h2>
      <p>{own('greeting', { office: election.created_by })}</p>
      <ol>
        <li>{t('open', { address: `${new URL(url).host}/vote` })}</li>
        <li>
          {t('type')} <strong className="mono">{link.code}</strong>
        </li>
      </ol>
      <p>{t('scan')}</p>
      <div style={{ inlineSize: '12rem' }}>
        <QrCode text={url} label={t('qr')} />
      </div>
      {hasFixedDates(election) && (
        <p>
          {t('until')} <BothZones iso={election.closes_at} />
        </p>
      )}
      {more || <p className="small">{own('keep')}</p>}
    </article>
  );
}
