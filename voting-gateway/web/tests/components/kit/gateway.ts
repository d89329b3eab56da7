/** Sets up elections on the real gateway, and reads what it has stored. All tests share it, so each makes its own elections. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject } from 'vitest';
import type { Election, ElectionResult, Method, Schemas, Session } from 'voting-sdk/api/types';
import { eventually } from './wait';

const { url, program, folder } = inject('gateway');
const DAY = 86_400_000;
/** Sign-ins are costly and rate-limited. But the gateway asks an older session to confirm grave steps. */
const SESSION_REUSE_MS = 120_000;

/** An account of `voting dev`. */
export type Person = 'admin' | 'alice' | 'bob' | 'carol';
export const VOTERS = ['alice', 'bob', 'carol'] as const;
export const emailOf = (person: Person): string => `${person}@example.com`;
export const passwordOf = (person: Person): string => `${person}pass`;

/** Bypasses `intercept`. */
export const realFetch = globalThis.fetch;

/** Calls the API as the administrator, or without a session if `person` is null. Sends a string as CSV. */
export async function api<T>(method: string, path: string, body?: object | string, person: Person | null = 'admin'): Promise<T> {
  const isCsv = typeof body === 'string';
  const headers = new Headers({ 'content-type': isCsv ? 'text/csv' : 'application/json' });
  if (person) headers.set('authorization', `Bearer ${(await sessionOf(person)).access_token}`);
  const response = await realFetch(url + path, { method, headers, credentials: 'omit', body: isCsv ? body : JSON.stringify(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
  return JSON.parse(text || 'null');
}

const sessions = new Map<Person, { session: Session; until: number }>();

export async function sessionOf(person: Person): Promise<Session> {
  const known = sessions.get(person);
  if (known && known.until > Date.now()) return known.session;
  const session = await api<Session>('POST', '/auth/login', { email: emailOf(person), password: passwordOf(person) }, null);
  sessions.set(person, { session, until: Date.now() + SESSION_REUSE_MS });
  return session;
}

/** Invites somebody, and sets their password with the link in the mail. All tests share the outbox, so each needs its own address. */
export async function invite({ email, password }: { email: string; password: string }, name: string, role: string): Promise<void> {
  await api('POST', '/people', { email, name, roles: [role] });
  const token = await eventually(async () => {
    const { mails } = await api<{ mails: { id: string; to: string }[] }>('GET', '/outbox');
    const mail = mails.find(({ to }) => to === email);
    expect(mail).toBeDefined();
    const { text } = await api<{ text: string }>('GET', `/outbox/${mail?.id}`);
    return /password#(\S+)/.exec(text)?.[1];
  });
  await api('POST', '/auth/password', { token, password }, null);
}

export const stored = (id: string): Promise<Election> => api('GET', `/elections/${id}`);

export const options = (...names: string[]) => names.map((name) => ({ name }));

const inDays = (days: number): string => new Date(Date.now() + days * DAY).toISOString();

/** An open vote between Ada and Bob that begins tomorrow, unless `rules` say otherwise. */
export const definition = (title: string, rules: object = {}) => ({
  title,
  secrecy: 'open',
  start_date: inDays(1),
  end_date: inDays(9),
  ...('contests' in rules ? {} : { candidates: ['Ada', 'Bob'] }),
  ...rules,
});

/** Creates a draft, and returns its id. */
export async function draft(title: string, rules: object = {}, voters: object[] = []): Promise<string> {
  const { id } = await api<Election>('POST', '/elections', definition(title, rules));
  if (voters.length > 0) await api('POST', `/elections/${id}/voters`, { voters });
  return id;
}

const DEMO_ROLL = VOTERS.map((person) => ({ email: emailOf(person) }));

/** Creates an election, opens it, and returns its id. */
export async function openElection(title: string, rules: object = {}, voters: object[] = DEMO_ROLL): Promise<string> {
  const id = await draft(title, { timing: 'officer', start_date: inDays(-1), ...rules }, voters);
  const publish = () => api<Election>('POST', `/elections/${id}/publish`, {});
  if ((await publish()).phase === 'ready') {
    await eventually(async () => expect((await stored(id)).sealing?.ceremony).toBe('done'));
    await publish();
  }
  await api('POST', `/elections/${id}/open`, {});
  return id;
}

/** Creates a meeting with its roll. `post` takes one of its steps, such as `/open`. */
export async function draftMeeting(details: object, roll: object[] | string) {
  const { id } = await api<Schemas['Meeting']>('POST', '/meetings', details);
  await api('POST', `/elections/${id}/voters`, typeof roll === 'string' ? roll : { voters: roll });
  const post = <T = { id: string }>(path: string, body: object = {}) => api<T>('POST', `/meetings/${id}${path}`, body);
  return { id, post };
}

/** Waits for the certified result, as the public gets it. */
export const finalResult = (id: string): Promise<ElectionResult> =>
  eventually(async () => {
    const result = await api<ElectionResult>('GET', `/elections/${id}/results`, undefined, null);
    expect(result.final).toBe(true);
    return result;
  });

export const closeElection = (id: string): Promise<Election> => api('POST', `/elections/${id}/close`, {});

/** Returns the voting link of the voter with this label, or else of the first. */
export async function votingLink(id: string, label?: string): Promise<string> {
  const { links } = await api<Schemas['VotingLinkPage']>('GET', `/elections/${id}/links`);
  const link = label === undefined ? links[0] : links.find((one) => one.label === label);
  return `${url}/vote/${id}#${link?.code}`;
}

/** Runs the command line, and returns its output. */
export const voting = (args: string[], input = ''): string =>
  execFileSync(program, args, {
    env: { ...process.env, VOTING_STATE_DIR: folder, VOTING_URL: url },
    input,
    encoding: 'utf8',
    stdio: 'pipe',
    timeout: 60_000,
  });

let commandLineSignedInUntil = 0;

/** Makes an election with a published result from the text of a BLT file, and returns its id. */
export function importElection(method: Method, blt: string): string {
  const file = join(folder, 'ward.blt');
  writeFileSync(file, blt);
  if (commandLineSignedInUntil < Date.now()) {
    voting(['login', '--email', emailOf('admin')], `${passwordOf('admin')}\n`);
    commandLineSignedInUntil = Date.now() + SESSION_REUSE_MS;
  }
  return JSON.parse(voting(['import', file, '--new', '--method', method, '--title', 'Ward', '--output', 'json'])).election;
}
