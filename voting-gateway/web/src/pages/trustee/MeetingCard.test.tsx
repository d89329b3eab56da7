import { screen } from '@testing-library/dom';
import type { ComponentProps, ReactNode } from 'react';
import { expect, it, vi } from 'vitest';
import { show } from '../ruled/testing';
import { MeetingCard } from './MeetingCard';

const votes = ['Chair', 'Treasurer'].map((title) => ({ id: title, title, secret: true, phase: 'closed' }));
let turns: Record<string, object> = {};

vi.mock('../meeting/useMeeting', () => ({ useMeeting: () => ({ meeting: { phase: 'open', votes } }) }));
vi.mock('./Agreed', () => ({ Agreed: ({ children }: { children: ReactNode }) => children }));
vi.mock('../../ui/Loaded', () => ({ Loaded: () => null }));
vi.mock('./queries', () => {
  const idle = () => ({ queryKey: ['idle'], queryFn: () => null });
  return { ceremonyQuery: idle, followedElection: idle };
});
// The answers are there at the first render, so the test sees no choice that was made without them.
vi.mock('./turns', () => ({
  turnsQuery: (id: string) => ({ queryKey: ['turns', id], queryFn: () => turns[id], initialData: turns[id] }),
}));

const DUE = { due: [{ trustee: 1, duty: 'decrypt' }] };
const HELD = { ...DUE, withdrawal_pending: true };
const NOT_DUE = { due: [{ trustee: 2, duty: 'decrypt' }] };

it.each([
  ['the first vote that is due', DUE, DUE, 'Chair'],
  ['a later vote while the first waits for the answer to a withdrawal request', HELD, DUE, 'Treasurer'],
  ['the vote that waits for that answer if no other is due', HELD, NOT_DUE, 'Chair'],
])('works on %s', async (_, Chair, Treasurer, expected) => {
  turns = { Chair, Treasurer };
  const props = { status: { number: 1, definition: { id: 'm' } } } as ComponentProps<typeof MeetingCard>;
  await show(<MeetingCard {...props} />, ['trustee']);
  expect((await screen.findByRole('status')).textContent).toContain(expected);
});
