// A member whom their organisation's own application has sent here.
import { expect, it } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import { session } from '../../src/session';
import { allByRole, allByText, api, closeElection, emailOf, find, heading, openElection, openLink, sees, votingLink } from './kit';

const THANKS = 'https://club.example/members/thanks';
const voterIn = (id: string): string => `/elections/${id}/voters/${emailOf('alice')}`;

async function shortLink(id: string, body: object = { return_to: THANKS }): Promise<string> {
  return (await api<Schemas['ShortLink']>('POST', `${voterIn(id)}/short-link`, body)).link;
}

const wayBack = async (): Promise<string | null> => (await find('link', 'Back to club.example')).getAttribute('href');

it('offers the way back to a member who cannot vote, and to nobody else', async () => {
  const id = await openElection('Over already');
  const links = [await shortLink(id), await shortLink(id, {}), await votingLink(id)];
  await closeElection(id);
  for (const [place, link] of links.entries()) {
    await openLink(link, '?return_to=https://other.example/');
    await heading('Over already');
    if (place === 0) expect(await wayBack()).toBe(THANKS);
    else expect(allByRole('link', /^Back to \w+\.example/)).toEqual([]);
  }
});

it('leads back when the session has ended, and when the link has', async () => {
  const id = await openElection('Too slow');
  const link = await shortLink(id);
  await openLink(link);
  await find('radio', 'Ada');
  await api('POST', `${voterIn(id)}/link`, {});
  expect(await session.refresh(await session.token())).toBeNull();
  await sees('Your session has ended.', 'dialog');
  expect(await wayBack()).toBe(THANKS);
  expect(allByText('newer link')).toEqual([]);

  await openLink(link);
  await heading('This link has expired');
  expect(await wayBack()).toBe(THANKS);
  await openLink(link.replace('#short.', '#short.A'));
  await heading('This link does not work');
  expect(allByRole('link', /^Back to/)).toEqual([]);
});
