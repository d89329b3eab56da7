// Voters' pages in French and Spanish, and an election's own texts in several languages.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { heading, linksOf, PEOPLE, pathOf, startSession, sticksOut, tokenOf } from './harness.mjs';
import { officeAt } from './office.mjs';

const PHONE = { viewport: { width: 360, height: 740 } };
const VOTERS = ['anne', 'blas', 'cleo'].map((name) => ({ email: `${name}@example.org`, name }));

let app, office;
test.beforeAll(async ({ demo }) => {
  app = demo;
  office = await officeAt(app.url);
});

const press = (page, name) => page.getByRole('button', { name, exact: true, disabled: false }).click();

/** Translates a draft in the wizard, and opens it. Returns its id and the voters' links. */
async function translatedElection(secrecy) {
  const options = [{ name: 'Summer' }, { name: 'Winter' }];
  const contests = [{ title: 'When shall we go?', method: 'plurality', options }];
  const { id } = await office.api('POST', '/elections', { title: 'Club trip', contests, secrecy });
  await office.api('POST', `/elections/${id}/voters`, { voters: VOTERS });
  const page = await openPage(app.url);
  await startSession(page, PEOPLE.admin, `/app/admin/${id}/edit?step=check`);
  await page.getByText('Offer the ballot in other languages').click();
  await page.getByRole('checkbox', { name: 'Français' }).check();
  const french = page.getByRole('group', { name: 'Français' });
  const texts = { 'Club trip': 'Sortie du club', 'When shall we go?': 'Quand <b>partir</b> ?', Summer: 'Été', Winter: 'Hiver' };
  for (const [original, text] of Object.entries(texts)) await french.getByLabel(original).fill(text);
  await audit(page, 'translations');
  await page.locator('main').getByRole('button', { name: 'Announce the election' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Announce the election' }).click();
  await page.waitForURL(`**/app/admin/${id}`);
  await office.api('POST', `/elections/${id}/open`, {});
  return { id, links: await linksOf(app.url, await tokenOf(app.url, PEOPLE.admin), id) };
}

for (const secrecy of ['open', 'secret']) {
  test(`counts the ballots that voters saw in French and in Spanish: ${secrecy}`, async () => {
    const { id, links } = await translatedElection(secrecy);
    const [anne, blas] = await Promise.all(['fr-FR', 'es-ES'].map((locale) => openPage(app.url, { ...PHONE, locale })));

    await anne.goto(pathOf(links[0].url));
    await heading(anne, 'Quand <b>partir</b> ?');
    await anne.getByLabel('Hiver').check();
    assert.deepEqual(await sticksOut(anne), []);
    await press(anne, 'Continuer');
    await press(anne, 'Déposer mon vote');
    await heading(anne, 'Vous avez voté');
    assert.equal(await anne.locator('html').getAttribute('lang'), 'fr');
    await anne.locator('.menu > summary').click();
    await anne.getByText('Traduit par un modèle de langage').waitFor();
    assert.deepEqual(await sticksOut(anne), []);
    await anne.locator('.menu > summary').click();
    await anne.locator('main').getByText('Détails techniques').click();
    await anne.getByRole('link', { name: 'Le vérifier sur la liste publique' }).click();
    await heading(anne, 'Ce bulletin est enregistré');
    await anne.getByText('Sortie du club').waitFor();
    await anne.goto('/app/results');
    await anne.getByRole('heading', { level: 2, name: 'Sortie du club' }).waitFor();
    await anne.getByRole('link', { name: 'Sortie du club' }).click();
    await anne.waitForURL('**/result');
    await anne.getByRole('link', { name: 'Sortie du club', exact: true }).waitFor();

    await blas.goto(pathOf(links[1].url));
    await heading(blas, 'When shall we go?');
    await blas.getByLabel('Winter').check();
    await press(blas, 'Continuar');
    await press(blas, 'Emitir mi voto');
    await heading(blas, 'Ya ha votado');

    await office.api('POST', `/elections/${id}/close`, { publish: false });
    await office.until(id, ({ phase }) => phase === 'tallied');
    await office.api('POST', `/elections/${id}/publish-result`, {});
    await anne.goto(`/app/elections/${id}/result`);
    await anne.getByText('Hiver').first().waitFor();
    await anne.goto(`/app/elections/${id}/board`);
    await anne.locator('main').getByText('Détails techniques').click();
    await press(anne, 'Tout vérifier');
    await anne.getByText('Toutes les vérifications ont réussi', { exact: true }).waitFor();
  });
}
