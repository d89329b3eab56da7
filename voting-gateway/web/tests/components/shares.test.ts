// Shares with decimals appear, and are typed, as the roll has them.
import { expect, it } from 'vitest';
import {
  all,
  answer,
  api,
  closeElection,
  draft,
  emailOf,
  fill,
  find,
  openBallot,
  options,
  press,
  sees,
  signIn,
  stored,
  textOf,
  visit,
  voteFor,
} from './kit';

const ROLL = `email;weight\n${emailOf('alice')};1312,5025\n${emailOf('bob')};200\n${emailOf('carol')};100\n`;

async function openMotion(rules: object = {}): Promise<string> {
  const contests = [{ title: 'Mend the roof', method: 'plurality', motion: true, options: options('For', 'Against') }];
  const id = await draft('Roof', { timing: 'officer', contests, ...rules });
  await api('POST', `/elections/${id}/voters`, ROLL);
  await api('POST', `/elections/${id}/publish`, {});
  await api('POST', `/elections/${id}/open`, {});
  return id;
}

it('the ballot and the result have all four decimals', async () => {
  const id = await openMotion();
  await openBallot('alice', id);
  await sees('You have 1,312.5025 of the 1,612.5025 votes.');
  await voteFor('For');
  await closeElection(id);
  await visit(`/app/elections/${id}/result`);
  await sees('1 ballot with a total weight of 1,312.5025');
  expect(all('.result-grid tbody td:first-of-type').map(textOf)).toEqual(['1,312.5025', '0', '0']);
});

it('a teller enters shares, and cannot leave most of them out', async () => {
  const id = await openMotion({ paper: 'paper-wins' });
  await api('POST', `/elections/${id}/paper/mark`, { labels: [emailOf('bob'), emailOf('carol')] });
  await closeElection(id);
  await api('POST', `/elections/${id}/paper/settle`, {});
  await signIn('admin');
  await visit(`/app/admin/${id}/paper`);
  await sees(/That makes 300 votes/);
  await fill('For', '2');
  await press('Review the figures');
  await sees(/You have counted only 2 of 300/);
  await answer('Back');
  await fill('For', '0.00001');
  await sees(/at most 4 decimals/);
  await fill('For', '200');
  await fill('Against', '100,0');
  await press('Review the figures');
  await answer('Submit the figures');
  await sees(/Your figures are recorded/);
  expect(await api('GET', `/elections/${id}/paper`)).toMatchObject({ contests: [{ mine: { votes: [2_000_000, 1_000_000] } }] });
});

it('a corrected weight may have more decimals than the roll', async () => {
  const id = await draft('Roof', {}, [{ email: emailOf('alice'), name: 'Alice' }, { email: emailOf('bob') }]);
  await signIn('admin');
  await visit(`/app/admin/${id}/edit?step=voters`);
  await press(/Alice/);
  await fill('Weight of the vote', '12.125', await find('dialog'));
  await answer('Save');
  await sees('12.125');
  expect(await stored(id)).toMatchObject({ roll_weight: 13_125, weight_decimals: 3 });
});
