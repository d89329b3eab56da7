/** The form's state, and its conversions from and to the API's settings. */
import type { Schemas } from 'voting-sdk/api/types';

type Setup = Schemas['MailSetup'];
export type Preset = Schemas['MailPreset'];
export type Endpoint = Schemas['MailEndpoint'];
type Security = Endpoint['security'];

export const OTHER = 'other';
const TENANT = '{tenant}';
export const PORTS: Record<'smtp' | 'imap', Record<Security, number>> = {
  smtp: { tls: 465, starttls: 587, none: 25 },
  imap: { tls: 993, starttls: 143, none: 143 },
};

export interface Draft {
  preset: string;
  sender: string;
  user: string;
  /** Empty to keep the stored one. */
  secret: string;
  usesOAuth: boolean;
  clientId: string;
  tenant: string;
  authorizeUrl: string;
  tokenUrl: string;
  scope: string;
  smtp: Endpoint;
  readsBounces: boolean;
  imap: Endpoint;
  folder: string;
  perMinute: number;
  perDay: number;
  timeZone: string;
  language: Setup['language'];
  certificates: string;
}

/** SMTP starts with STARTTLS, because many hosting providers block the port for TLS. */
function blank(protocol: 'smtp' | 'imap'): Endpoint {
  const security = protocol === 'smtp' ? 'starttls' : 'tls';
  return { server: '', port: PORTS[protocol][security], security };
}

/** The fields that a choice of provider sets. */
export const fieldsOf = (preset?: Preset) => ({
  preset: preset?.name ?? OTHER,
  usesOAuth: preset !== undefined,
  authorizeUrl: preset?.authorize_url ?? '',
  tokenUrl: preset?.token_url ?? '',
  scope: preset?.scope ?? '',
  smtp: preset?.smtp ?? blank('smtp'),
  imap: preset?.imap ?? blank('imap'),
  perMinute: preset?.per_minute ?? 60,
  perDay: preset?.per_day ?? 0,
});

export const needsTenant = ({ usesOAuth, tokenUrl }: Draft): boolean => usesOAuth && tokenUrl.includes(TENANT);

export function newDraft(timeZone: string, language: Draft['language']): Draft {
  const empty = { sender: '', user: '', secret: '', clientId: '', tenant: '', folder: '', certificates: '' };
  return { ...fieldsOf(), ...empty, readsBounces: true, timeZone, language };
}

/** Returns what stands for the tenant in `url`, if it follows the preset's pattern. */
function tenantIn(url: string, pattern: string): string | undefined {
  const [before = '', after] = pattern.split(TENANT);
  return after !== undefined && url.startsWith(before) && url.endsWith(after) ? url.slice(before.length, -after.length) : undefined;
}

export function draftOf(setup: Setup, presets: readonly Preset[]): Draft {
  const preset = presets.find(({ name }) => name === setup.preset);
  const { oauth } = setup;
  const tenant = oauth && preset && tenantIn(oauth.token_url, preset.token_url);
  const urls = oauth && tenant === undefined ? { authorizeUrl: oauth.authorize_url, tokenUrl: oauth.token_url } : {};
  const scopes = oauth?.scope.split(' ').filter((scope) => scope !== preset?.imap_scope);
  const usual = fieldsOf(preset);
  return {
    ...usual,
    ...urls,
    sender: setup.sender,
    user: setup.user ?? '',
    secret: '',
    usesOAuth: oauth !== undefined,
    clientId: oauth?.client_id ?? '',
    tenant: tenant ?? '',
    scope: scopes?.join(' ') ?? usual.scope,
    smtp: setup.smtp,
    readsBounces: setup.imap !== undefined,
    imap: setup.imap ?? usual.imap,
    folder: setup.folder ?? '',
    perMinute: setup.per_minute,
    perDay: setup.per_day,
    timeZone: setup.time_zone ?? '',
    language: setup.language,
    certificates: setup.certificates ?? '',
  };
}

const given = (text: string): string | undefined => (text.trim() === '' ? undefined : text.trim());
const trimmed = (endpoint: Endpoint): Endpoint => ({ ...endpoint, server: endpoint.server.trim() });

export function requestOf(draft: Draft, presets: readonly Preset[]): Schemas['NewMailSetup'] {
  const url = (pattern: string): string => pattern.trim().replace(TENANT, encodeURIComponent(draft.tenant.trim()));
  // Access to the mailbox is asked for only if it is read.
  const imapScope = draft.readsBounces ? presets.find(({ name }) => name === draft.preset)?.imap_scope : undefined;
  const scope = [draft.scope.trim(), imapScope].filter(Boolean).join(' ');
  const oauth = { client_id: draft.clientId.trim(), authorize_url: url(draft.authorizeUrl), token_url: url(draft.tokenUrl), scope };
  return {
    secret: draft.secret === '' ? undefined : draft.secret,
    settings: {
      preset: draft.preset === OTHER ? undefined : draft.preset,
      sender: draft.sender.trim(),
      user: given(draft.user),
      smtp: trimmed(draft.smtp),
      imap: draft.readsBounces ? trimmed(draft.imap) : undefined,
      folder: given(draft.folder),
      oauth: draft.usesOAuth ? oauth : undefined,
      per_minute: draft.perMinute,
      per_day: draft.perDay,
      time_zone: given(draft.timeZone),
      language: draft.language,
      certificates: given(draft.certificates),
    },
  };
}
