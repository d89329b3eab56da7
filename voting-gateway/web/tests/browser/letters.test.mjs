// Printed letters: the organisation's letterhead, each voter's language, and their country's way to write an address.
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { call, callWithToken, PEOPLE, startApp, startSession } from './harness.mjs';
import { officeAt } from './office.mjs';

const ORGANISATION = {
  name: 'Thornbury & District <b>Amateur</b> Rowing, Sailing and Canoeing Association',
  contact: 'Jo Baker, Secretary',
  email: 'jo@example.org',
  address: 'The Boathouse\nThornbury\nTH1 2AB',
  country: 'GB',
};
const VOTERS = [
  ['Ann', 'en', '5 Mill Lane\nTH9 1AB Thornbury\nUK', '5 Mill Lane\nThornbury\nTH9 1AB', /Dear Ann,.*9 January 2040/s],
  ['Ben', 'de', 'Weg 3\n01067 Dresden\nDE', 'Weg 3\n01067 Dresden\nGERMANY', /Guten Tag Ben,.*9\. Januar 2040/s],
  [
    'Chloé',
    'fr',
    '8 rue du Port\n75001 Paris\nFrance',
    '8 rue du Port\n75001 Paris\nFRANCE',
    /Bureau.*Bonjour Chloé,.*9 janvier 2040/s,
  ],
  ['Diego', 'es', 'Calle Mayor 4\n28013 Madrid\nSpain', 'Calle Mayor 4\n28013 Madrid\nSPAIN', /Hola, Diego:.*9 de enero de 2040/s],
];

let app;
test.beforeAll(async () => {
  app = await startApp();
});
test.afterAll(() => app?.stop());

test('prints one page for each voter, in their language', async () => {
  const { access_token: token } = await call(app.url, 'POST', '/auth/login', PEOPLE.admin);
  const api = (method, path, body = {}) => callWithToken(app.url, token, method, path, body);
  await api('PUT', '/organisation', ORGANISATION);
  const { id } = await api('POST', '/elections', {
    title: 'Board',
    candidates: ['Ada', 'Bob'],
    secrecy: 'open',
    timing: 'fixed',
    start_date: '2040-01-02T08:00:00Z',
    end_date: '2040-01-09T17:00:00Z',
    languages: { original: 'en', translations: [{ language: 'fr', title: 'Bureau' }] },
  });
  await api('POST', `/elections/${id}/voters`, {
    voters: VOTERS.map(([name, language]) => ({ name, email: `${language}@example.org` })),
  });
  for (const [, language, postal] of VOTERS)
    await api('PUT', `/elections/${id}/voters/${language}@example.org`, { language, postal });
  await api('POST', `/elections/${id}/publish`);
  // Corrections take room too.
  await api('POST', `/elections/${id}/corrections`, { place: 'title', corrected: 'Board of 2040' });
  await api('POST', `/elections/${id}/corrections`, { place: 'option', question: 0, option: 1, corrected: 'Rob' });

  const page = await openPage(app.url);
  await startSession(page, PEOPLE.admin, `/app/admin/${id}/letters`);
  await page.getByRole('checkbox').check();
  for (const [name, language, , address, words] of VOTERS) {
    const sheet = page.getByRole('article', { name: `Letter to ${name}` });
    assert.equal(await sheet.getAttribute('lang'), language);
    assert.equal(await sheet.locator('address').innerText(), `${name}\n${address}`);
    const text = await sheet.innerText();
    assert.match(text, words);
    for (const part of [
      ORGANISATION.name,
      'The Boathouse',
      'Board of 2040',
      'Rob',
      'Jo Baker, Secretary (jo@example.org)',
      String(new Date().getFullYear()),
    ]) {
      assert.ok(text.includes(part), `${part} in ${text}`);
    }
  }
  await audit(page, 'letters');
  const pdf = await page.pdf({ format: 'A4' });
  assert.equal(pdf.toString('latin1').match(/\/Type \/Page\b/g).length, VOTERS.length);
});

test('prints a meeting’s long notice on numbered sides, and begins each letter on a new sheet', async () => {
  const office = await officeAt(app.url);
  const { id } = await office.api('POST', '/meetings', { title: 'Annual meeting', starts_at: '2040-05-04T17:00:00Z' });
  const voters = ['Ann', 'Ben'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` }));
  await office.api('POST', `/elections/${id}/voters`, { voters });
  await office.api('POST', `/meetings/${id}/topics`, { title: 'Report', text: 'It was a quiet year on the river. '.repeat(150) });
  while ((await office.api('POST', `/meetings/${id}/announce`)).phase !== 'scheduled') await pause(100);

  const page = await openPage(app.url);
  await startSession(page, PEOPLE.admin, `/app/admin/${id}/letters`);
  await page.getByLabel('A letter for everybody').check();
  await page.getByText('Ben · Page 4 of 4').waitFor();
  // A first side that is far too full must not add a side.
  const address = page.locator('article address').first();
  await address.evaluate(({ style }) => style.setProperty('min-block-size', '150mm'));
  const pdf = await page.pdf({ format: 'Letter' });
  assert.equal(pdf.toString('latin1').match(/\/Type \/Page\b/g).length, 4 * voters.length);
});
