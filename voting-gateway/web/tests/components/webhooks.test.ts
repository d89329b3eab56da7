// An administrator's webhooks, with a real receiver on loopback.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { answer, dialogCloses, fill, follow, press, sees, shownText, signIn, textOf, visit } from './kit';

it('adds a webhook, shows its secret once, tests it, and removes it', async () => {
  // While it answers 410, the events of other tests' elections cannot crowd the first delivery out of the list.
  let status = 410;
  const receiver = createServer((_, response) => response.writeHead(status).end()).listen(0, '127.0.0.1');
  onTestFinished(() => void receiver.close());
  await once(receiver, 'listening');
  const host = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;

  await signIn('admin');
  await visit('/app/settings');
  await follow('Webhooks');
  await sees('There are no webhooks.');
  await press('Add a webhook');
  await fill('Address', `${host}/kept-secret`);
  await answer('Add');
  const secret = textOf(await sees(/^whsec_/, 'dialog'));
  await answer('I have saved it');
  await dialogCloses();
  await sees(`${host}/…`);
  expect(shownText()).not.toContain(secret);
  expect(shownText()).not.toContain('kept-secret');

  await press('Send a test');
  await sees('Not accepted: status 410', '[role=alert]');
  await sees('This webhook is switched off');
  await press('Deliveries');
  await sees('webhook.test', 'table');
  status = 204;
  await press('Send now: delivery 1');
  await sees('Accepted with status 204', '[role=alert]');
  expect(shownText()).not.toContain('This webhook is switched off');

  await press(`Remove the webhook to ${host}/…`);
  await answer('Remove');
  await sees('There are no webhooks.');
});
