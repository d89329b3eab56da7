// The administrator of `voting dev`, who sets up elections. Its own trustees do their part.
import { setTimeout as pause } from 'node:timers/promises';
import { callWithToken, PEOPLE, tokenOf } from './harness.mjs';

const POLL_MS = 100;
const DAY = 86_400_000;

export async function officeAt(url, person = PEOPLE.admin) {
  const token = await tokenOf(url, person);
  const api = (...request) => callWithToken(url, token, ...request);
  const until = async (id, condition) => {
    while (!condition(await api('GET', `/elections/${id}`))) await pause(POLL_MS);
  };
  const draft = async (title, rules, voters) => {
    const times = { start_date: new Date(Date.now() - 60_000).toISOString(), end_date: new Date(Date.now() + DAY).toISOString() };
    const { id } = await api('POST', '/elections', { title, candidates: ['Ada', 'Bob'], timing: 'officer', ...times, ...rules });
    await api('POST', `/elections/${id}/voters`, { voters });
    return id;
  };
  /** Publishes and opens a draft. `ceremony` does the part of trustees who are not the demonstration's. */
  const open = async (id, ceremony) => {
    if ((await api('POST', `/elections/${id}/publish`)).phase === 'ready') {
      await ceremony?.();
      await until(id, ({ sealing }) => sealing.ceremony === 'done');
      await api('POST', `/elections/${id}/publish`);
    }
    await api('POST', `/elections/${id}/open`);
    return id;
  };
  /** Returns the paths of the voting links, by the voters' labels. */
  const links = async (id) =>
    Object.fromEntries((await api('GET', `/elections/${id}/links`)).links.map(({ label, code }) => [label, `/vote/${id}#${code}`]));
  return { api, until, draft, open, links };
}
