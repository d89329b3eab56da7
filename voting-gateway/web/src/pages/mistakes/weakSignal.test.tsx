/** A correction arrives over the live connection, but its scripts cannot load. */
import { screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { Remarks } from '../elections/Extras';
import { show } from '../ruled/testing';
import { OptionWords } from '../vote/OptionWords';
import { Review } from '../vote/Review';
import { EMPTY } from '../vote/selection';
import { contestOf } from '../vote/testing';

vi.mock('../questions/Extra', () => {
  throw new TypeError('Failed to fetch dynamically imported module');
});
vi.mock('../elections/Secrecy', () => ({ Secrecy: () => null }));
vi.spyOn(console, 'error').mockImplementation(() => undefined);

const changed = (before: string, after: string) => ({
  election_id: 'first',
  question: 0,
  option: 0,
  corrected: after,
  changes: [
    { change: 'removed', text: before },
    { change: 'added', text: after },
  ],
});
const corrections = [
  { place: 'option', ...changed('Bob', 'Rob') },
  { place: 'option-description', ...changed('Tresurer', 'Treasurer') },
] as never;
const contest = contestOf('Bob');

it('keeps the ballot, and shows both names', async () => {
  await show(
    <>
      <Remarks of={{ corrections }} />
      <OptionWords contest={{ ...contest, corrections }} option={0} />
    </>,
  );
  await screen.findByText('Bob → Rob');
  await screen.findByText('“Tresurer” → “Treasurer”');
  expect(screen.queryByRole('heading')).toBeNull();
});

it.each([
  [false, ['“Bord” → “Board”', '“Cid” → “Cyd”']],
  [true, ['“Cid” → “Cyd”']],
])('shows a question only its own corrections, once each (a later page: %s)', async (isLater, expected) => {
  const own = { place: 'option', ...changed('Cid', 'Cyd'), question: 1 };
  const all = [
    { place: 'title', ...changed('Bord', 'Board'), question: undefined },
    { place: 'option', ...changed('Bob', 'Rob') },
    own,
    { ...own, election_id: 'second', carried_from: 'first' },
  ] as never;
  await show(<Remarks of={{ corrections: all }} question={1} isLater={isLater} />);
  const notices = await screen.findAllByRole('alert');
  expect(notices.map(({ textContent }) => textContent)).toEqual(expected);
});

it('keeps the review', async () => {
  const election = { contests: [contest], withdrawals: [], corrections } as never;
  const actions = { dispatch: vi.fn(), onCast: vi.fn(), onChange: vi.fn() };
  await show(
    <Review election={election} asked={[0]} draftOf={() => ({ ...EMPTY, marks: [0] })} cast={{ at: 'idle' }} {...actions} />,
  );
  await screen.findByText('Bob');
  await screen.findByText('“Bob” → “Rob”');
  screen.getByText('Cast my vote');
});
