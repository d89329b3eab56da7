// The door's scanner in WebKit. Every browser on an iPhone uses that engine, and it has no detector for QR codes.
import assert from 'node:assert/strict';
import { test } from './fixtures.mjs';
import { PEOPLE } from './harness.mjs';
import { pictureOf, pointCameraAt } from './meeting.mjs';
import { officeAt } from './office.mjs';
import { startWebKit } from './webkit.mjs';

test('WebKit checks a member in through the camera', async ({ demo: { url }, defer }) => {
  const { api, links } = await officeAt(url);
  const { id } = await api('POST', '/meetings', { title: 'Rowers' });
  await api('POST', `/elections/${id}/voters`, { voters: [{ email: 'ada@example.org', name: 'Ada' }] });
  await api('POST', `/meetings/${id}/announce`, {});
  await api('POST', `/meetings/${id}/open`, {});

  const webKit = await startWebKit();
  defer(webKit.close);
  await webKit.goto(`${url}/app/admin/meetings/${id}/door`);
  await webKit.type('input[@type="email"]', PEOPLE.admin.email);
  await webKit.type('input[@type="password"]', PEOPLE.admin.password);
  await webKit.press('button[.="Sign in"]');
  await webKit.find('button[.="Use the camera"]');
  assert.equal(await webKit.evaluate(() => 'BarcodeDetector' in window), false);

  await webKit.evaluate(pointCameraAt, pictureOf(url + (await links(id))['ada@example.org']));
  await webKit.press('button[.="Use the camera"]');
  await webKit.find('*[@role="log"][contains(., "Ada is checked in.")]');
  assert.equal((await api('GET', `/meetings/${id}`)).present.voters, 1);
});
