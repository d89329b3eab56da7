import { screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { Problem } from 'voting-sdk/api/problem';
import type { Election } from 'voting-sdk/api/types';
import type { Casting, Castings } from 'voting-sdk/vote/castings';
import { show } from '../ruled/testing';
import CastProgress from './CastProgress';

vi.mock('../../app/live', () => ({ useLive: () => ({}) }));

it.each([
  ['closed', 'Your ballot arrived too late and does not count.'],
  ['cancelled', 'The election was cancelled, so there is no result.'],
])('says why a ballot is refused in an election that is %s', async (phase, reason) => {
  const election = { phase, closed_at: '2020-01-01T12:00:00Z' } as Election;
  const casting = { state: { at: 'refused', problem: new Problem({ code: 'wrong_phase', status: 409 }) } } as Casting;
  await show(<CastProgress election={election} castings={{} as Castings} casting={casting} />);
  await screen.findByText(reason);
  expect(screen.queryByText(/^Voting ended/) !== null).toBe(phase === 'closed');
});

it.each([true, false])('says that an earlier vote still counts if a change comes too late: %s', async (hasVoted) => {
  const election = { phase: 'closed', closed_at: '2020-01-01T12:00:00Z', revote: 'last-counts', hasVoted } as Election;
  const casting = { state: { at: 'refused', problem: new Problem({ code: 'wrong_phase', status: 409 }) } } as Casting;
  await show(<CastProgress election={election} castings={{} as Castings} casting={casting} />);
  const { textContent } = await screen.findByText(/^Your ballot arrived too late/);
  expect(textContent.endsWith('Your earlier vote still counts.')).toBe(hasVoted);
});
