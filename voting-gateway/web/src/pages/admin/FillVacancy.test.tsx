import { fireEvent, screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../ruled/testing';
import { FillVacancy } from './FillVacancy';

const server = vi.hoisted(() => ({ getPosts: vi.fn(), fillVacancy: vi.fn() }));
vi.mock('./vacancyService', () => server);

it('offers an election for a vacant seat and a resignation, and shows the differences before the draft', async () => {
  server.getPosts.mockResolvedValue([
    { key: 'board', title: 'Board', vacant: 1, holders: ['Ada', 'Bob'], substitutes: ['Cyd'] },
    { key: 'chair', title: 'Chair', vacant: 0, holders: ['Dee'], substitutes: [] },
  ]);
  server.fillVacancy.mockResolvedValue({ id: 'new', differences: [{ message: 'Still in office: Bob.', translations: {} }] });
  await show(<FillVacancy id="old" />, ['desk', 'admin']);
  await screen.findByRole('heading', { name: 'Board: 1 seat is vacant' });
  screen.getByText(/substitutes: Cyd/);
  screen.getByText(/in case a draft exists already/);
  screen.getByText('Has a winner resigned?');
  expect(screen.queryByLabelText('Dee')).toBeNull();

  fireEvent.click(screen.getByLabelText('Ada'));
  fireEvent.click(await screen.findByRole('button', { name: 'Set up an election for 2 seats' }));
  await screen.findByText('Still in office: Bob.');
  expect(server.fillVacancy).toHaveBeenCalledWith('old', 'board', ['Ada']);
  expect(screen.getByRole('link', { name: 'Go to the draft' }).getAttribute('href')).toBe('/app/admin/new');
});
