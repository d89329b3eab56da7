// A voter who comes back: to the receipt, to the ballot, or for a lost link.
import { expect, it, onTestFinished } from 'vitest';
import { prefetch } from '../../src/app/prefetch';
import { queries } from '../../src/app/queries';
import { setLocale } from '../../src/preferences';
import {
  cast,
  eventually,
  find,
  openBallot,
  openElection,
  review,
  settled,
  signIn,
  user,
  visit,
} from './kit';

async function voteForAda(): Promise<void> {
  await user.click(await find('radio', 'Ada'));
  await review();
  await cast();
}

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
  await voteForAda();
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
