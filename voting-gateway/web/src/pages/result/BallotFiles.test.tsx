import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../ruled/testing';
import { BallotFiles } from './BallotFiles';

const { saveFile, GET } = vi.hoisted(() => ({ saveFile: vi.fn(), GET: vi.fn() }));
vi.mock('../../ui/saveFile', () => ({ saveFile }));
vi.mock('../../api/client', () => ({ api: { GET } }));
vi.mock('../../api/http', async (original) => ({
  ...(await original<object>()),
  responseBody: async () => ({ ballots: '2 1', format: 'blt', rules: 'seats = 1', withdrawn: ['Ada'], caveat: 'Groups count.' }),
}));

it('offers a secret election’s rankings, and none of its other ballots', async () => {
  const contests = [
    { title: 'Chair', method: 'plurality', ballot: 'marks' },
    { title: 'Board', method: 'scottish-stv', ballot: 'ranking' },
  ];
  await show(<BallotFiles election={{ id: 'abcdef0123', phase: 'published', sealing: {}, contests } as never} />, ['result']);
  fireEvent.click(await screen.findByText('Ballots for “Board”'));
  expect(screen.queryByText('Ballots for “Chair”')).toBeNull();
  await waitFor(() => expect(saveFile).toHaveBeenCalledWith(expect.any(Blob), 'ballots-abcdef01-2.blt'));
  expect(GET.mock.calls[0]?.[1].params.query).toEqual({ contest: 1 });
  await screen.findByText(/does not show who has withdrawn: Ada/);
  await screen.findByText('These files alone may not give the certified result');
  await screen.findByText('Groups count.');
  // The page that counts a file takes no rules file.
  await screen.findByText(/top of the rules file\. “Count a file” ignores rules/);
});
