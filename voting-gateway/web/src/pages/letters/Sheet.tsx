/** One voter's letter, in their language. The address stands where a window envelope shows it. */
import type { ReactNode } from 'react';
import { createTranslator, useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { translated } from 'voting-sdk/api/languages';
import type { Election } from 'voting-sdk/api/types';
import { useOrganisation } from '../../app/organisation';
import { BASE } from '../../basePath';
import { QrCode } from '../check/QrCode';
import { inFull } from '../meeting/notice/parts';
import { excerptsOf } from '../mistakes/excerpts';
import { codePageOf, urlOf } from './addresses';
import type { Addressee } from './service';

/** A letter has room for about one line of corrections. */
const MAX_QUOTED = 80;

interface SheetProps {
  election: Election;
  to: Addressee;
  /** Whether a ballot paper is enclosed. */
  hasBallot?: boolean;
  /** Follows the invitation. The rest moves closer together, so that the sheet still fits one side. It never prints a second. */
  children?: ReactNode;
}

const LINES = { whiteSpace: 'pre-line', fontStyle: 'normal' } as const;
/** The look of one printed side. */
export const SIDE = {
  maxInlineSize: '210mm',
  padding: '10mm min(15mm, 7vw)',
  fontSize: '11pt',
  lineHeight: 1.35,
  overflowWrap: 'anywhere',
} as const;

/** Dates are written in the voter's language, as in the organisation's country. */
export const regionOf = (locale: string, country: string | undefined): string =>
  country && !locale.includes('-') ? `${locale}-${country}` : locale;

export function Sheet({ election, to, hasBallot = false, children }: SheetProps) {
  const label = useTranslations('admin.letters')('of', { name: to.name || to.label });
  const t = createTranslator({ locale: to.locale, messages: to.texts });
  const { name, country, contact, email, phone } = useOrganisation();
  const office = name || election.created_by;
  const region = regionOf(to.locale, country);
  const ways = [email, phone].filter(Boolean).join(', ');
  const whom = contact && ways ? `${contact} (${ways})` : contact || ways || office;
  const url = urlOf(election.id, to);
  // A meeting's corrections go with its notice.
  const corrected = election.meeting ? undefined : election.corrections?.filter(({ place }) => place === 'title').at(-1);
  const onBallot = election.meeting ? [] : (election.corrections?.filter(({ place }) => place !== 'title') ?? []);
  const newest = onBallot.map(excerptsOf).at(-1);
  const isQuoted = newest !== undefined && newest.before !== '' && newest.before.length + newest.after.length <= MAX_QUOTED;
  const asksAgain = election.replaces?.was_open;
  return (
    <article
      className={children ? 'stack letter letter-first' : 'stack letter'}
      lang={to.locale}
      aria-label={label}
      style={children || corrected || newest || asksAgain ? { ...SIDE, gap: '2.5mm' } : SIDE}
    >
      <Letterhead office={office} to={to} />
      <p style={{ textAlign: 'end' }}>
        {new Date().toLocaleDateString(region, { day: 'numeric', month: 'long', year: 'numeric' })}
      </p>
      <h2 className="h3">{translated(election, to.locale).title}</h2>
      {corrected && <p>{t('corrected', { at: inFull(corrected.at, region), title: corrected.corrected })}</p>}
      {newest && (
        <p>
          {isQuoted && t('typo', newest)} {(!isQuoted || onBallot.length > 1) && t('typos')}
        </p>
      )}
      <p>{t('greeting', { named: String(to.name !== ''), name: to.name })}</p>
      <p>
        {t(election.meeting ? 'meeting' : 'invitation')}{' '}
        {hasFixedDates(election) && <b>{t('until', { closes: inFull(election.closes_at, region) })}</b>}{' '}
        {asksAgain && <b>{t('again')}</b>}
      </p>
      {children}
      <div style={{ display: 'flex', flexWrap: 'wrap', justifyContent: 'space-between', alignItems: 'center', gap: '4mm' }}>
        <div className="stack-tight" style={{ flex: '1 1 60mm' }}>
          <ol style={{ listStyle: 'decimal', paddingInlineStart: '1.5em' }}>
            <li>{t('open', { address: codePageOf(url) })}</li>
            <li>
              {t('type')}
              <strong className="mono" style={{ display: 'block', fontSize: '14pt' }}>
                {to.code}
              </strong>
            </li>
          </ol>
          <p>{t('scan')}</p>
        </div>
        <QrCode text={url} label={t('qr')} />
      </div>
      {hasBallot ? (
        <p>
          <b>{t('paper.title')}</b> {t('paper.how', { office })} {election.paper && t(`paper.precedence.${election.paper}`)}{' '}
          {t('paper.secret')}
        </p>
      ) : (
        <p>{t(election.meeting ? 'keepMeeting' : 'keep')}</p>
      )}
      <p>{t('ask', { contact: whom })}</p>
      <p style={LINES}>{`${t('closing')}\n${office}`}</p>
    </article>
  );
}

/** The sender, and the address where a window envelope shows it. */
export function Letterhead({ office, to }: { office: string; to: Pick<Addressee, 'name' | 'label' | 'postal'> }) {
  const { address, logo } = useOrganisation();
  return (
    <>
      <header
        style={{
          display: 'flex',
          flexWrap: 'wrap',
          justifyContent: 'space-between',
          alignItems: 'start',
          gap: '4mm',
          minBlockSize: '32mm',
        }}
      >
        <p style={{ ...LINES, flex: '1 1 60mm' }}>
          <b>{office}</b>
          {address && `\n${address}`}
        </p>
        {logo && (
          <img
            src={`${BASE}/organisation/logo?sha256=${logo.sha256}`}
            alt=""
            style={{ maxInlineSize: '65mm', maxBlockSize: '22mm' }}
          />
        )}
      </header>
      <address style={{ ...LINES, minBlockSize: '30mm' }}>{[to.name, to.postal].filter(Boolean).join('\n') || to.label}</address>
    </>
  );
}
