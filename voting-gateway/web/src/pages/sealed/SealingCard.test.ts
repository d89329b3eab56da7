import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { IntlProvider } from 'use-intl';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SERVER_TRUSTEE } from 'voting-sdk/api/secrecy';
import type { Election, Sealing } from 'voting-sdk/api/types';
import { catalogueOf, sectionOf } from '../../i18n/catalogues';
import { type SecrecyStatus, secrecyQuery } from '../../services/secrecy';
import { SealingCard } from './SealingCard';

const base = await catalogueOf('en');
const sealed = await sectionOf('sealed', 'en');

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);

/** Renders the card of a closed ranked election. */
async function card(threshold: number, names: string[], status: Partial<SecrecyStatus>): Promise<HTMLElement> {
  const trustees = names.map((name, place) => ({ number: place + 1, name, key: '0'.repeat(64), active: true, decrypted: false }));
  const sealing = { threshold, min_ballots: 3, trustees, ceremony: 'done', waits_for: [], challenged: 0 } as unknown as Sealing;
  const election = { id: 'e1', context: 'c1', phase: 'closed', sealing, contests: [{ method: 'borda' }] } as Election;
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  client.setQueryData(secrecyQuery(election).queryKey, { due: [], mixes: [], ...status } as SecrecyStatus);
  const box = document.createElement('div');
  const root = createRoot(box);
  onTestFinished(() => act(() => root.unmount()));
  const page = createElement(QueryClientProvider, { client }, createElement(SealingCard, { election, sealing }));
  await act(async () =>
    root.render(createElement(IntlProvider, { locale: 'en', messages: { ...base, sealed }, timeZone: 'UTC' } as never, page)),
  );
  return box;
}

it('shows who has shuffled the rankings, and who can act now', async () => {
  const box = await card(2, ['Ann', 'Ben'], { mixes: [{ contest: 0, rows: 5, mixers: [1] }], due: [{ trustee: 2, duty: 'mix' }] });
  expect([...box.querySelectorAll('li')].map((line) => line.textContent)).toEqual([
    expect.stringMatching(/^Ann.*Has shuffled the rankingsWaiting for the others$/),
    expect.stringMatching(/^Ben[^H]*Can shuffle the rankings now$/),
  ]);
  expect(box.textContent).toContain('2 of 2 trustees shuffle the rankings');
});

it('does not call an election guarded if the server can decrypt without its trustees', async () => {
  const box = await card(1, ['Ann', SERVER_TRUSTEE], {});
  expect(box.querySelector('h2')?.textContent).toBe('Secret');
  expect(box.textContent).toContain('Whoever operates the server could decrypt');
});

it('says what a weak threshold allows, and promises no more', async () => {
  const textWith = async (threshold: number) => (await card(threshold, ['Ann', 'Ben', SERVER_TRUSTEE], {})).textContent;
  expect(await textWith(2)).toContain('could obtain two results');
  expect(await textWith(2)).not.toContain('nobody can see');
  expect(await textWith(3)).not.toContain('two results');
});
