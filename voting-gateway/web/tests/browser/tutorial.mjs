// Follows the manual's first election. Each label that it uses must be the next one in italics there, so neither can change alone.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openWindow, PEOPLE, tokenOf, WEB } from './harness.mjs';

const TUTORIAL = readFileSync(join(WEB, '../../docs/start/first-election.md'), 'utf8');
const DESKTOP = { theme: 'light', viewport: { width: 1120, height: 800 } };
const PHONE = { theme: 'light', viewport: { width: 390, height: 720 } };
const CHOICES = { ann: 'Pizza', ben: 'Sushi', cem: 'Pizza' };

/** Returns what a reader does on a page. `read` is told each label. */
function handsOn(page, read) {
  const pressable = (within, name) => within.getByRole('button', { name, exact: true });
  const main = page.locator('main');
  const press = (label) => pressable(main, read(label)).and(page.locator(':not([aria-disabled])')).first().click();
  return {
    press,
    follow: (label) =>
      page
        .getByRole('link', { name: read(label), exact: true })
        .first()
        .click(),
    unfold: (label) => main.getByText(read(label), { exact: true }).click(),
    mark: (label) => page.getByLabel(read(label)).check(),
    paste: (label, text) => page.getByLabel(read(label), { exact: true }).fill(text),
    see: (label) => main.getByText(read(label), { exact: true }).first().waitFor(),
    async enter(label, value) {
      assert.ok(TUTORIAL.includes(`\`${value}\``), `the tutorial has no ${value}`);
      await page.getByLabel(read(label), { exact: true }).fill(value);
    },
    async confirm(label) {
      await press(label);
      await pressable(page.getByRole('dialog'), label).click();
      await page.getByRole('dialog').waitFor({ state: 'hidden' });
    },
  };
}

async function setUp(page, you, picture) {
  await page.goto('/');
  await you.follow('Sign in');
  await you.enter('Email address', PEOPLE.admin.email);
  await you.enter('Password', PEOPLE.admin.password);
  await you.press('Sign in');

  await you.follow('Quick vote');
  await you.enter('Question', 'Where do we eat?');
  await you.enter('Answer 1', 'Pizza');
  await you.enter('Answer 2', 'Sushi');
  await you.paste('Who votes?', TUTORIAL.match(/```text\n(.*?)```/s)[1].replace(/^ +/gm, ''));
  await page.getByText('3 voters get their link by email').waitFor();
  await picture('question', page);
  await you.press('Start');
  await you.see('Voting is open');
  await picture('started', page);
}

/** Opens a member's invitation in the outbox, and returns the path of its link. */
async function linkOf(page, name) {
  const row = page.getByRole('row', { name: `${name}@example.org` });
  await row.getByRole('link').click();
  const link = new URL(await page.locator('main a[href*="/vote/"]').first().getAttribute('href'));
  await page.goBack();
  return link.pathname + link.hash;
}

async function vote(page, member, choice, picture) {
  await member.mark(choice);
  await picture('ballot', page);
  await member.press('Continue');
  await member.press('Cast my vote');
  await member.see('You have voted');
  await picture('receipt', page);
}

/** Holds the tutorial's election on a demo. `picture(name, page, top)` is called wherever the tutorial shows one. */
export async function followTutorial(browser, url, picture = async () => undefined) {
  const labels = [...TUTORIAL.matchAll(/(?<!\*)\*([^*\s][^*]*)\*(?!\*)/g)].map(([, label]) => label);
  const read = (label) => {
    assert.equal(label, labels.shift());
    return label;
  };
  const { page, faults } = await openWindow(browser, url, DESKTOP);
  const you = handsOn(page, read);
  await setUp(page, you, picture);

  // The outbox is complete once the mailing is.
  const mailings = `${url}/elections/${new URL(page.url()).pathname.split('/')[3]}/mailings`;
  const headers = { authorization: `Bearer ${await tokenOf(url, PEOPLE.admin)}` };
  while ((await (await fetch(mailings, { headers })).json()).mailings[0].state !== 'done') await page.waitForTimeout(200);

  await you.follow('Messages');
  await you.follow('Outbox');
  for (const [name, choice] of Object.entries(CHOICES)) {
    const phone = await openWindow(browser, url, PHONE);
    await phone.page.goto(await linkOf(page, name));
    // The tutorial spells out only the first vote.
    if (name === 'ann') await vote(phone.page, handsOn(phone.page, read), choice, picture);
    else await vote(phone.page, handsOn(phone.page, String), choice, async () => undefined);
    faults.push(...phone.faults);
    await phone.context.close();
  }

  await you.follow('Elections');
  await you.follow('Where do we eat?');
  await you.confirm('Close voting');
  await you.confirm('Publish the result');
  await you.follow('Result');
  await you.see('Most votes: Pizza');
  await picture('result', page);
  await you.follow('Public ballot list');
  await page.getByRole('heading', { level: 1, name: 'Public ballot list' }).waitFor();
  await you.unfold('Technical details');
  await you.press('Verify everything');
  await you.see('All checks passed');
  await picture('verified', page, page.getByRole('heading', { name: 'Verify everything' }));
  assert.deepEqual({ labels, faults }, { labels: [], faults: [] });
}
