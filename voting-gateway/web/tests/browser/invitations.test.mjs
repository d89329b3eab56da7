// What happens to an invitation: its link is damaged, it belongs to another election, or its election has no dates.
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { audit } from './audit.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { heading, openWindow, PEOPLE, startApp, startSession, sticksOut } from './harness.mjs';
import { readMinutes } from './minutes.mjs';
import { officeAt } from './office.mjs';

const PHONE = { viewport: { width: 390, height: 844 } };
const ANN = { email: 'ann@example.org', name: 'Ann Lee' };
const POLL_MS = 100;

let app, office;
test.beforeAll(async () => {
  app = await startApp();
  office = await officeAt(app.url);
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

async function invite(title, rules = {}) {
  const id = await office.open(await office.draft(title, { secrecy: 'open', ...rules }, [ANN]));
  return { id, link: (await office.links(id))[ANN.email] };
}

test('a link works as mail programs pass it on', async ({ browser }) => {
  const { link } = await invite('Damaged');
  for (const damaged of [link.replace('#', '%23'), `${link}.`, `${link.replace('#', '%23')}).`, `${link}?utm_source=mail`]) {
    const { context, page, faults } = await openWindow(browser, app.url, PHONE);
    await page.goto(damaged);
    await heading(page, 'Damaged');
    assert.deepEqual(faults, []);
    await context.close();
  }
});

test('a correct link works in the tab of a broken one', async () => {
  const { link } = await invite('Same tab');
  const page = await openPage(app.url, PHONE);
  await page.goto(link.slice(0, -3));
  await page.getByText('There is a typo in the code.').waitFor();
  await page.getByRole('button', { name: 'Send me my link' }).waitFor();
  await audit(page, 'a broken link');
  await page.goto(link);
  await heading(page, 'Same tab');
});

test('a member with the link of another election is told so, and gets the right one again', async () => {
  const [first, second] = [await invite('First'), await invite('Second')];
  const page = await openPage(app.url, PHONE);
  await page.goto(first.link);
  await heading(page, 'First');
  await page.goto(`/app/elections/${second.id}`);
  await page.getByText('This election has its own link').waitFor();
  assert.equal(await page.getByText('not on the list of voters').count(), 0);
  assert.equal(await page.getByLabel('Email address').inputValue(), ANN.email);
  const send = page.getByRole('button', { name: 'Send me my link' });
  await send.click();
  await page.getByText('were not emailed from here').waitFor();

  await office.api('POST', `/elections/${second.id}/mailings`, { kind: 'invitation' });
  await send.click();
  await page.getByText(`If ${ANN.email} is on the list of voters`).waitFor();
  await audit(page, 'another election');
  assert.deepEqual(await sticksOut(page), []);
  while ((await office.api('GET', '/outbox')).total < 2) await pause(POLL_MS);
  for (const { id } of (await office.api('GET', '/outbox')).mails) {
    const { to, text } = await office.api('GET', `/outbox/${id}`);
    assert.deepEqual([to, text.includes(second.link)], [ANN.email, true]);
  }
});

test('the minutes show no date that binds nobody', async () => {
  const planned = await invite('Planned', { start_date: '2071-01-01T08:00:00Z', end_date: '2072-01-01T08:00:00Z' });
  const undated = await invite('Undated', { start_date: undefined, end_date: undefined });
  const admin = await openPage(app.url);
  await startSession(admin, PEOPLE.admin);
  for (const { id } of [planned, undated]) {
    await office.api('POST', `/elections/${id}/close`, {});
    await admin.goto(`/app/elections/${id}/minutes`);
    assert.doesNotMatch(await readMinutes(admin, 'Voting period'), /January (1970|207[12]|10000)|December 9999/);
  }
});
