// A server that is restored from a backup while phones, the chair's page and the projector stay open.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { applicationAt, freePort, openWindow, PEOPLE, runVoting, signIn, startOn, voteFor } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { PHONE, press, shows } from './meeting.mjs';
import { officeAt } from './office.mjs';

const ROLL = ['Ada', 'Bob', 'Cem', 'Dee'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` }));
const [ADA, BOB, CEM, DEE] = ROLL.map(({ email }) => email);

test.afterAll(closeWindows);

async function vote(phone, choice) {
  await phone.getByRole('radio', { name: choice, exact: true }).check();
  await phone.getByRole('button', { name: /^Cast / }).click();
  await shows(phone, 'You have voted');
}

test('open pages tell of what a restore has lost', async ({ browser, defer }) => {
  const folder = temporaryFolder('meeting-restored');
  const [data, backup] = [join(folder, 'data'), join(folder, 'server.backup')];
  const port = await freePort();
  let gateway = await startOn(data, port);
  const app = await applicationAt(gateway.url);
  defer(() => gateway.stop());
  defer(() => app.stop());
  let office = await officeAt(app.url);
  const restart = async (work) => {
    await gateway.stop();
    await work();
    gateway = await startOn(data, port);
    office = await officeAt(app.url);
  };
  const faults = [];
  const open = async (path, options = PHONE) => {
    const window = await openWindow(browser, app.url, options);
    faults.push(window.faults);
    await window.page.goto(path);
    return window.page;
  };

  const { id } = await office.api('POST', '/meetings', { title: 'Annual meeting' });
  const post = (path, body = {}) => office.api('POST', `/meetings/${id}${path}`, body);
  const ask = async (title) => (await post('/votes', { secret: false, contests: [{ title, motion: true }] })).id;
  await office.api('POST', `/elections/${id}/voters`, { voters: ROLL });
  await post('/open');
  for (const label of [ADA, BOB, CEM]) await post('/check-in', { label });
  const boat = await ask('Buy a boat');
  const board = await office.open(await office.draft('Board', { secrecy: 'open' }, ROLL));
  const links = await office.links(id);
  const [ada, bob, cem, dee] = await Promise.all([ADA, BOB, CEM, DEE].map((label) => open(links[label])));
  const screen = await open(`/app/meetings/${id}/screen`, { viewport: { width: 1280, height: 720 } });
  const voter = await open((await office.links(board))[ADA]);
  await vote(ada, 'For');
  await restart(() => runVoting(app.url, ['backup', 'create', '--data', data, '-o', backup]));

  // All of this is lost.
  await Promise.all([vote(bob, 'Against'), vote(cem, 'Against')]);
  await voteFor(voter, 'Ada');
  await post(`/votes/${boat}/close`);
  await shows(screen, 'Rejected.');
  await press(dee, 'Check in');
  await shows(dee, 'You are checked in');
  await ask('Paint the shed');
  await shows(cem, 'Paint the shed');
  await vote(cem, 'For');
  await restart(async () => {
    renameSync(data, `${data}.lost`);
    mkdirSync(data);
    cpSync(join(`${data}.lost`, 'identity.json'), join(data, 'identity.json'));
    await runVoting(app.url, ['backup', 'restore', backup, '--data', data, '--yes']);
  });

  await shows(bob, 'Please vote again.');
  assert.equal(await bob.getByText('You have voted').count(), 0);
  await audit(bob, 'a phone whose ballot was lost');
  await shows(cem, 'The question that you voted on is not in the backup either');
  await shows(dee, 'Your check-in was lost');
  await shows(screen, 'vote again if it asks you to');
  const chair = await open('/app/elections', {});
  await signIn(chair, PEOPLE.admin, `/app/admin/meetings/${id}`);
  await shows(chair, '“Buy a boat” is open. Ask everyone to look at their phone');
  await shows(ada, 'You have voted');
  assert.doesNotMatch(await ada.locator('main').innerText(), /lost|restored/);

  await bob.reload();
  await shows(bob, 'Your vote was lost');
  await vote(bob, 'Against');
  await bob.getByText('Your vote was lost').waitFor({ state: 'hidden' });
  await press(dee, 'Check in');
  await dee.getByText('Your check-in was lost').waitFor({ state: 'hidden' });

  await post(`/votes/${boat}/close`);
  await shows(cem, 'it is not in the result');
  assert.equal(await cem.getByText('You have voted').count(), 0);
  await shows(chair, 'its result may lack votes');
  await shows(screen, 'during this vote');
  await shows(screen, /1 for, 1 against/);
  // The socket of an ordinary election's page takes longest to come back.
  await shows(voter, 'This vote is no longer recorded');
  assert.deepEqual(faults.flat(), []);
});
