// What the receipt and the list of elections tell a voter about what is left to do.
import { expect, it } from 'vitest';
import {
  api,
  arrivesAt,
  emailOf,
  find,
  heading,
  openBallot,
  openElection,
  press,
  sees,
  settled,
  shownText,
  signIn,
  user,
  visit,
  voteFor,
} from './kit';

const NOTHING_LEFT = 'There is nothing more to do.';

async function voteAsAlice(id: string): Promise<void> {
  await openBallot('alice', id);
  await voteFor('Ada');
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

it('leads a holder to the ballots that are left, and only then says that all is done', async () => {
  const id = await openElection('With a proxy left', { proxies: { most_held: 1 } });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  await voteAsAlice(id);
  await sees(/^You have yet to vote for /);
  await find('radio', 'Ada');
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

it('takes a holder from their own ballot straight to the next', async () => {
  const id = await openElection('Straight on', { proxies: { most_held: 1 } });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  await voteAsAlice(id);
  await user.click(await find('radio', 'Ada'));
  await press('Cast this ballot');
  await sees(NOTHING_LEFT);
  await sees(/^You have voted on behalf of/);
  expect(shownText()).not.toContain('You have yet to');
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
