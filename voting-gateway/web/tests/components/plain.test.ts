// Voter pages have one main button and keep jargon under "Technical details", in both languages.
import { expect, it } from 'vitest';
import type { Election, ElectionListItem } from 'voting-sdk/api/types';
import {
  all,
  allByRole,
  alter,
  api,
  closeElection,
  isShown,
  openBallot,
  openElection,
  options,
  sees,
  shownText,
  signIn,
  switchLanguage,
  textOf,
  visit,
  voteFor,
} from './kit';

const JARGON = {
  de: /\b(Blöcke|Blocks?|Quorum|Genesis|Zugang|Siegel|versiegelt\w*|Schlüssel\w*|Hash\w*|Register|beglaubigt\w*|Instanz(en)?)\b/i,
  en: /\b(blocks?|quorum|genesis|gateways?|seal(s|ed|ing)?|views?|keys?|hash(es)?|ledgers?|certified|authorit(y|ies))\b/i,
};
const RULES = {
  results: 'voters',
  contests: [
    {
      title: 'Who keeps the books?',
      method: 'plurality',
      quorum_percent: 60,
      majority: 'absolute',
      options: options('Ada', 'Bob'),
    },
  ],
};

/** Checks the page in both languages, with everything but the technical details expanded. */
async function expectPlain(): Promise<void> {
  for (const [language, jargon] of Object.entries(JARGON)) {
    await switchLanguage(language);
    for (const fold of all('main details')) fold.toggleAttribute('open', !textOf(fold).startsWith('Techni'));
    expect(shownText(), `${location.pathname}, ${language}`).not.toMatch(jargon);
  }
  expect(all('.button-primary').filter(isShown).length, `main buttons of ${location.pathname}`).toBeLessThanOrEqual(1);
}

async function expectPlainAt(...paths: string[]): Promise<void> {
  for (const path of paths) {
    await visit(path);
    await expectPlain();
  }
}

const pagesOf = (id: string): string[] => ['', '/result', '/board'].map((page) => `/app/elections/${id}${page}`);

it('before signing in', async () => {
  const id = await openElection('Secretary', RULES);
  const unknown = `/app/check?ballot=${Array(8).fill('0000').join('-')}`;
  await expectPlainAt('/app/login', '/vote', '/app/check', unknown, '/app/nowhere', '/count', `/app/elections/${id}`);
  const links = allByRole('navigation').flatMap((navigation) => allByRole('link', /network/i, navigation));
  expect(links, 'it is for those who run elections').toHaveLength(0);
});

it('from the question to the result', async () => {
  const id = await openElection('Treasurer', RULES);
  await openBallot('alice', id);
  await expectPlain();
  await voteFor('Ada');
  await expectPlain();
  const [code] = all('main [data-code]').map(({ dataset }) => dataset.code);
  expect(code).toBeDefined();
  await expectPlainAt(`/app/check?ballot=${code}`, ...pagesOf(id), '/app/results');
});

it('where too few have voted', async () => {
  const id = await openElection('Auditor', RULES);
  await closeElection(id);
  await signIn('alice');
  await visit(`/app/elections/${id}/result`);
  await sees('too few people voted');
  await expectPlain();
  await expectPlainAt(`/app/elections/${id}`, '/app/results');
});

it('in a sealed election', async () => {
  const elections = await api<ElectionListItem[]>('GET', '/elections', undefined, null);
  const { id } = elections.find(({ title }) => title === 'Bicycle shed (sealed)') as ElectionListItem;
  // The demonstration's own title and description contain jargon.
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, title: 'Bicycle shed', description: '' }));
  await signIn('alice');
  await expectPlainAt(...pagesOf(id));
});
