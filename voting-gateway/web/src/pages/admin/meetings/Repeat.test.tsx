import { fireEvent, screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../../ruled/testing';
import { Repeat } from './Repeat';

const server = vi.hoisted(() => ({ offers: [] as object[] | Error, getDifferences: vi.fn() }));
vi.mock('../runOffService', () => ({
  runOffsQuery: () => ({
    queryKey: ['run-offs'],
    queryFn: () => (server.offers instanceof Error ? Promise.reject(server.offers) : { contests: server.offers }),
    retry: false,
  }),
}));
vi.mock('./service', () => ({ getDifferences: server.getDifferences, useRefresh: () => vi.fn() }));
vi.mock('./useWarning', () => ({ useWarning: () => undefined }));
vi.mock('./agenda', () => ({ canCall: () => true }));

const RUN_OFF = { contest: 0, choices: [{ keep: 'all', options: ['Ada', 'Bob'] }] };

async function buttonsAfter(offers: object[] | Error, decisions: object[] = []): Promise<HTMLElement[]> {
  server.offers = offers;
  const item = { id: 'v', kind: 'election', votes: ['v'], amendments: [], ties: [], decisions };
  await show(<Repeat meeting={{ id: 'm', agenda: [item] } as never} vote={{ id: 'v' } as never} />, ['admin', 'chair']);
  return screen.findAllByRole('button');
}

it('does not call a run-off a repeat', async () => {
  expect((await buttonsAfter([RUN_OFF])).map(({ textContent }) => textContent)).toEqual(['Run-off: Ada and Bob']);
});

it('offers no repeat if it cannot tell whether that would be a run-off', async () => {
  expect((await buttonsAfter(new Error('offline'))).map(({ textContent }) => textContent)).toEqual(['Try again']);
});

it('offers a run-off for a seat that the casting vote has left open', async () => {
  const buttons = await buttonsAfter([RUN_OFF], [{ number: 1, subject: 'v', contest: 0 }]);
  expect(buttons.map(({ textContent }) => textContent)).toEqual(['Run-off: Ada and Bob']);
});

it('lets the chair confirm a repeat only beside its differences', async () => {
  let answer = (_: object[]): void => undefined;
  server.getDifferences.mockReturnValue(
    new Promise((resolve) => {
      answer = resolve;
    }),
  );
  const [repeat] = await buttonsAfter([]);
  fireEvent.click(repeat as HTMLElement);
  await vi.waitFor(() => expect(server.getDifferences).toHaveBeenCalled());
  expect(screen.queryByText('Open the vote')).toBeNull();
  answer([{ message: 'Ada has withdrawn.' }]);
  await screen.findByText('Ada has withdrawn.');
  screen.getByText('Open the vote');
});
