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
    '“Canon 7” would have only 2 ballots from voters in Clergy. It needs at least 3 to get a result.',
    '“Canon 7” would have only 2 voters outside its groups. That is too few to keep their votes secret, so there will be no result if any of them votes.',
    '“Canon 7” could no longer reach its quorum or its majority.',
  ]);
});
