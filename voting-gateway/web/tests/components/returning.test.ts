// A voter who comes back: to the receipt, to the ballot, or for a lost link.
import { expect, it, onTestFinished } from 'vitest';
import { prefetch } from '../../src/app/prefetch';
import { queries } from '../../src/app/queries';
import { setLocale } from '../../src/preferences';
import {
  allByText,
  emailOf,
  eventually,
  fill,
  find,
  follow,
  openBallot,
  openElection,
  press,
  sees,
  settled,
  signIn,
  signOut,
  visit,
  voteFor,
  votingLink,
} from './kit';

/** Collects the matching elements that appear from now on, however briefly. */
function watch(selector: string): Set<Element> {
  const seen = new Set<Element>();
  const observer = new MutationObserver(() => {
    for (const element of document.querySelectorAll(selector)) seen.add(element);
  });
  observer.observe(document.body, { childList: true, subtree: true });
  onTestFinished(() => observer.disconnect());
  return seen;
}

it('keeps a reloaded receipt on the page when the gateway names its ballot', async () => {
  const id = await openElection('Steady');
  await openBallot('alice', id);
  await voteFor('Ada');
  // This ends the live connection, as a reload does.
  await signIn('alice');
  const stubs = watch('.stub');
  await visit(location.pathname);
  await eventually(() => expect(queries.getQueryCache().findAll({ queryKey: ['receipt'] })).toHaveLength(2));
  await settled();
  expect(stubs.size).toBe(1);
});

it('names the tab in the voter’s language before there is a page', async () => {
  setLocale('de');
  await prefetch('/vote', '');
  expect(document.title).toBe('Abstimmen');
});

it('says on the ballot that the voter has voted, and leads to the receipt on another phone too', async () => {
  const id = await openElection('Second thoughts', { revote: 'last-counts' });
  const { pathname, hash } = new URL(await votingLink(id));
  await visit(pathname + hash);
  await find('radio', 'Ada');
  expect(allByText('already voted')).toEqual([]);
  await voteFor('Ada');

  signOut();
  localStorage.clear();
  await visit(pathname + hash);
  await sees('You have already voted. If you vote again, only your new vote counts.');
  const offers = watch('.notice a[href$="/app/check"]');
  await follow('My receipt');
  await sees('This browser has checked the proof');
  // It never said that the receipt is on another device.
  expect(offers.size).toBe(0);
});

it('promises no email where the gateway does not say whether it sends one', async () => {
  const hidden = await openElection('Among ourselves', { members_only: true });
  for (const id of [hidden, 'f'.repeat(hidden.length)]) {
    await visit(`/vote/${id}`);
    await fill('Email address', emailOf('alice'));
    await press('Send me my link');
    await sees('We cannot say whether an email was sent.');
    expect(allByText('on its way')).toEqual([]);
  }
});
