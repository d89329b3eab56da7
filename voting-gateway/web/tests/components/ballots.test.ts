// Score and party-list ballots, from the page to the certified count.
import { expect, it } from 'vitest';
import type { CandidateResult, ContestResult } from 'voting-sdk/api/types';
import {
  cast,
  closeElection,
  fill,
  finalResult,
  find,
  openBallot,
  openElection,
  options,
  press,
  review,
  sees,
  switchLanguage,
  tick,
  user,
  VOTERS,
  visit,
} from './kit';

const figures = (contest: ContestResult | undefined, what: keyof CandidateResult) =>
  Object.fromEntries(contest?.options.map((option) => [option.name, option[what]]) ?? []);

it('scores, pressed and typed, are counted as they were given', async () => {
  const contests = [
    { title: 'Venues', method: 'score', max_score: 5, options: options('Hall', 'School', 'Café') },
    { title: 'Budget', method: 'score', max_score: 100, options: options('Choir', 'Band') },
  ];
  const id = await openElection('Scores', { contests, results: 'voters' });
  const given = {
    alice: { pressed: { Hall: 5, School: 0, Café: 3 }, typed: { Choir: 70, Band: 100 } },
    bob: { pressed: { Hall: 2, Café: 4 }, typed: { Choir: 15 } },
    carol: { pressed: { School: 1 }, typed: { Band: 7 } },
  };
  for (const voter of VOTERS) {
    const { pressed, typed } = given[voter];
    await openBallot(voter, id);
    for (const [option, score] of Object.entries(pressed))
      await user.click(await find('radio', `${score}`, await find('group', option)));
    await press('Continue');
    for (const [option, score] of Object.entries(typed)) await fill(new RegExp(option), `${score}`);
    const reviewed = await review();
    for (const [option, score] of Object.entries({ ...pressed, ...typed })) {
      expect(reviewed).toContain(option);
      expect(reviewed).toContain(`${score} of`);
    }
    await cast();
  }
  await closeElection(id);
  const result = await finalResult(id);
  const [venues, budget] = result.contests;
  expect(result.total_votes).toBe(3);
  expect(figures(venues, 'votes')).toEqual({ Hall: 7, School: 1, Café: 7 });
  expect(figures(budget, 'votes')).toEqual({ Choir: 85, Band: 107 });
  expect(figures(budget, 'elected')).toEqual({ Choir: false, Band: true });
  await visit(`/app/elections/${id}/result`);
  await find('row', /Band 107 35\.7% Elected/);
  await sees('Hall and Café were tied. Placed first');
});

it.each(['dhondt', 'sainte-lague'])('votes for lists are counted, and give seats: %s', async (method) => {
  const contests = [{ title: 'Council', method, seats: 3, options: options('Greens', 'Reds', 'Blues') }];
  const id = await openElection(`Lists (${method})`, { contests, results: 'voters' });
  const given = { alice: 'Greens', bob: 'Blues', carol: 'Greens' };
  for (const voter of VOTERS) {
    await openBallot(voter, id);
    await tick(given[voter]);
    expect(await review()).toContain(given[voter]);
    await cast();
  }
  await closeElection(id);
  const [council] = (await finalResult(id)).contests;
  expect(figures(council, 'votes')).toEqual({ Greens: 2, Blues: 1, Reds: 0 });
  expect(figures(council, 'seats')).toEqual({ Greens: 2, Blues: 1, Reds: 0 });
  await visit(`/app/elections/${id}/result`);
  await find('row', /Greens 2 .* 2 seats/);
  await find('row', /Blues 1 .* 1 seat/);
});

it('a motion has its usual answers in the language of the page, and its own as they are', async () => {
  const contests = [
    { title: 'Neues Dach', motion: true },
    { title: 'Neues Boot', motion: true, options: options('Buy', 'Wait') },
  ];
  await openBallot('alice', await openElection('Anträge', { contests }));
  await switchLanguage('de');
  await find('radio', 'Dagegen');
  await user.click(await find('radio', 'Dafür'));
  await press('Weiter');
  await user.click(await find('radio', 'Buy'));
  await press('Weiter');
  await sees('Dafür', '.review-line');
});
