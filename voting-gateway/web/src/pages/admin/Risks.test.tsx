import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { show } from '../ruled/testing';
import { Risks } from './Risks';

const risk = { title: 'Canon 7', left: 2, needed: 3 };

it('says which question a change puts at risk, and in which group', async () => {
  const risks = [
    { ...risk, kind: 'few-in-group' as const, groups: ['Clergy'], message: 'a' },
    { ...risk, kind: 'small-group' as const, groups: [], message: 'b' },
    { ...risk, kind: 'out-of-reach' as const, groups: [], message: 'c' },
  ];
  await show(<Risks risks={risks} />, ['admin']);
  expect((await screen.findAllByText(/Canon 7/)).map(({ textContent }) => textContent)).toEqual([
    '“Canon 7” would have only 2 ballots from voters in Clergy. With fewer than 3, it gets no result.',
    '“Canon 7” would have only 2 voters in none of its groups. If any of them votes, it gets no result.',
    '“Canon 7” could no longer reach its quorum or its majority.',
  ]);
});
