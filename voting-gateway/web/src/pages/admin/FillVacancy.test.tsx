import { fireEvent, screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../ruled/testing';
import { FillVacancy } from './FillVacancy';

const server = vi.hoisted(() => ({ getPosts: vi.fn(), fillVacancy: vi.fn() }));
vi.mock('./vacancyService', () => server);

it('offers an election for a vacant seat and a resignation, and shows the differences before the draft', async () => {
  server.getPosts.mockResolvedValue([
    { key: 'board', title: 'Board', vacant: 1, holders: ['Ada', 'Bob'], substitutes: ['Cyd'], elections: [], replaced: 0 },
    { key: 'chair', title: 'Chair', vacant: 0, holders: ['Dee'], substitutes: [], elections: [], replaced: 0 },
  ]);
  server.fillVacancy.mockResolvedValue({ id: 'new', differences: [{ message: 'Still in office: Bob.', translations: {} }] });
  await show(<FillVacancy id="old" />, ['desk', 'admin']);
  await screen.findByRole('heading', { name: 'Board: 1 seat is vacant' });
  screen.getByText(/substitutes: Cyd/);
  screen.getByText('Has a winner resigned?');
  expect(screen.queryByLabelText('Dee')).toBeNull();

  fireEvent.click(screen.getByLabelText('Ada'));
  fireEvent.click(await screen.findByRole('button', { name: 'Set up an election for 2 seats' }));
  await screen.findByText('Still in office: Bob.');
  expect(server.fillVacancy).toHaveBeenCalledWith('old', 'board', ['Ada']);
  expect(screen.getByRole('link', { name: 'Go to the draft' }).getAttribute('href')).toBe('/app/admin/new');
});

it('leads to the election that is under way, and offers no second one', async () => {
  server.getPosts.mockResolvedValue([
    { key: 'board', title: 'Board', vacant: 0, holders: ['Ada', 'Bob'], substitutes: [], under_way: 'first', replaced: 0 },
  ]);
  await show(<FillVacancy id="older" />, ['desk', 'admin']);
  expect((await screen.findByRole('link', { name: 'Go to that election' })).getAttribute('href')).toBe('/app/admin/first');
  expect(screen.queryByLabelText('Ada')).toBeNull();
});

it('asks who has left before, and offers only the seats that are open', async () => {
  server.getPosts.mockResolvedValue([
    { key: 'board', title: 'Board', vacant: 1, holders: ['Ada', 'Bob'], substitutes: [], replaced: 1 },
  ]);
  await show(<FillVacancy id="oldest" />, ['desk', 'admin']);
  await screen.findByText(/including the person whose seat has already been put to a new election/);
  expect(screen.queryByRole('button', { name: /Set up an election/ })).toBeNull();
  fireEvent.click(screen.getByLabelText('Ada'));
  await screen.findByRole('button', { name: 'Set up an election for this seat' });
  fireEvent.click(screen.getByLabelText('Bob'));
  await screen.findByRole('button', { name: 'Set up an election for 2 seats' });
});
