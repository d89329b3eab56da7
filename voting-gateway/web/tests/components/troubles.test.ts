// The administrator's page says what is wrong with the server, for clubs that have no mail.
import { expect, it } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import { alter, sees, signIn, visit } from './kit';

it('warns an administrator of a full disk, a failing certificate, a failing webhook and troubled pairings', async () => {
  const troubles = [
    { kind: 'disk', detail: 'Only 500 MB of 10.0 GB are free.' },
    { kind: 'certificate', detail: 'The authority does not answer.' },
    { kind: 'webhook', detail: 'The webhook to https://club.example/… keeps failing.' },
    { kind: 'partner', detail: 'Riverside Club is away.' },
    { kind: 'guarding', detail: 'Hill Club cannot be reached.' },
  ];
  alter<Schemas['ServerTroubles']>('/network/troubles', (healthy) => ({ troubles: [...healthy.troubles, ...troubles] }));
  await signIn('admin');
  await visit('/app/admin');
  await sees('The server is running out of disk space');
  await sees('The server cannot renew its certificate');
  await sees('A webhook keeps failing');
  await sees('There is a problem with your partner');
  await sees('There is a problem with elections that you guard');
  expect(document.body.textContent).toContain('For whoever runs the server: Only 500 MB');
});

it('says why backups fail, and that old ones still hold erased data', async () => {
  const troubles = [
    { kind: 'backup', detail: 'The backup failed: /srv/backups: Permission denied' },
    { kind: 'old-backups', detail: 'There is no newer backup.' },
  ];
  alter<Schemas['ServerTroubles']>('/network/troubles', () => ({ troubles }));
  await signIn('admin');
  await visit('/app/admin');
  await sees('The server cannot make backups');
  await sees('Old backups still hold erased data');
  expect(document.body.textContent).toContain('/srv/backups: Permission denied');
});

it('says what is wrong with Redis, and that changes were lost', async () => {
  const troubles = [
    { kind: 'redis', detail: 'Redis at 10.0.0.1:6379 has evicted 405 keys.' },
    { kind: 'outdated', detail: 'The voter list of Board is outdated.' },
  ];
  alter<Schemas['ServerTroubles']>('/network/troubles', () => ({ troubles }));
  await signIn('admin');
  await visit('/app/admin');
  await sees('The server’s database needs attention');
  await sees('The server has lost recent changes');
  expect(document.body.textContent).toContain('has evicted 405 keys');
});
