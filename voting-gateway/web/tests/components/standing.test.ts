// What the receipt and the list of elections tell a voter about what is left to do.
import { expect, it } from 'vitest';
import {
  api,
  arrivesAt,
  cast,
  closeElection,
  emailOf,
  eventually,
  finalResult,
  find,
  heading,
  openBallot,
  openElection,
  press,
  review,
  sees,
  settled,
  shownText,
  signIn,
  user,
  VOTERS,
  visit,
} from './kit';

const NOTHING_LEFT = 'There is nothing more to do.';

async function voteAsAlice(id: string): Promise<void> {
  await openBallot('alice', id);
  await user.click(await find('radio', 'Ada'));
  await review();
  await cast();
}

it('tells a voter on their receipt that the election was cancelled', async () => {
  const id = await openElection('With a typo');
  await voteAsAlice(id);
  await sees(NOTHING_LEFT);
  await api('POST', `/elections/${id}/cancel`, { reason: 'A name was wrong' });
  await visit(`/app/elections/${id}/receipt`);
  await heading('This election was cancelled');
  await sees('Reason: A name was wrong');
  expect(shownText()).not.toMatch(/You have voted|nothing more to do/);
});

it('promises no secrecy once voting has ended, and links a receipt to the result', async () => {
  const weighted = VOTERS.map((person, at) => ({ email: emailOf(person), weight: 2 ** at }));
  const id = await openElection('With telling weights', { secrecy: 'secret' }, weighted);
  await voteAsAlice(id);
  await sees('Your vote may not stay secret');
  await closeElection(id);
  await eventually(() => api('POST', `/elections/${id}/publish-result`, {}));
  await finalResult(id);
  await visit(`/app/elections/${id}/receipt`);
  const toResult = await find('link', /result/i);
  await sees(/could decrypt your ballot/);
  expect(shownText()).not.toContain('learn only the result');
  await user.click(toResult);
  await sees(/could have decrypted ballots/);
  expect(shownText()).not.toContain('learn only the result');
});

it('leads a holder to the ballots that are left, and only then says that all is done', async () => {
  const id = await openElection('With a proxy left', { proxies: { most_held: 1 } });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  await voteAsAlice(id);
  await sees('Cast the ballot for the member you represent');
  await settled();
  expect(shownText()).not.toContain(NOTHING_LEFT);

  await visit('/app/elections');
  await user.click(await find('link', 'Vote in With a proxy left'));
  await arrivesAt(`/app/elections/${id}`);
  await sees('You have yet to cast the ballot for the member you represent.');
  await sees(/^You hold a proxy/);
  expect(shownText()).not.toContain('Ask another member');
  await user.click(await find('radio', 'Ada'));
  await press(/^Cast /);
  await sees(/^You have voted on behalf of/);
  await user.click(await find('link', 'My receipt'));
  await sees(NOTHING_LEFT);
});

it('offers no ballot to somebody who has voted on paper', async () => {
  const id = await openElection('Voted by post', { paper: 'paper-wins' });
  await api('POST', `/elections/${id}/paper/mark`, { labels: [emailOf('alice')] });
  await signIn('alice');
  await visit('/app/elections');
  await sees('Voted by post', await find('region', /^Voted/));
  await visit(`/app/elections/${id}/vote`);
  await sees('You have voted on paper');
  await visit(`/app/elections/${id}/receipt`);
  await heading('You have voted');
});
