import { fireEvent, screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../ruled/testing';
import { contestOf } from '../vote/testing';
import type { Account } from './account';
import { ContestView } from './ContestView';
import { Sentences } from './Sentences';
import { accountOf } from './testing';

vi.mock('../../services/ownRules', () => ({
  sentencesQuery: (id: string, language: string) => ({
    queryKey: [id, language],
    queryFn: () => ({ contests: [{ contest: 0, rules: ['A rule.'], explanations: [`Explained in ${language}.`] }] }),
  }),
}));

const NOTHING = { seated: [], substitutes: [], passed_over: [], shortfalls: [], lists: [] };
const under = (account: Account, rules: object, findings: object = {}): Account =>
  ({ ...account, rules, findings: { ...NOTHING, ...findings }, explanations: ['Explained.'] }) as unknown as Account;
const ADA = { name: 'Ada', votes: 7, mark: 'won', seats: 1 } as const;
const rowOf = async (name: string) => (await screen.findByRole('rowheader', { name })).parentElement?.textContent;

it('explains a result in the reader’s language, under its winners', async () => {
  await show(<Sentences election="e" accounts={[under(accountOf([{ ...ADA, seat: 'Vorsitz' }]), {})]} />, ['result'], 'de');
  const explanation = await screen.findByText('Explained in de.');
  expect(explanation.parentElement?.previousElementSibling?.textContent).toContain('Ada (Vorsitz)');
});

it('names the true method, marks who was passed over, and says what the rounds show', async () => {
  const account = under(
    accountOf([ADA, { name: 'Bob', votes: 5, passed_over: true, substitute: 1 }], {
      method: 'wigm-stv',
      figure: 'first-preferences',
    }),
    { method: 'ers97' },
    { passed_over: [{ reason: { kind: 'maximum' } }] },
  );
  const round = { step: 'first', options: [], votes: ['7', '5'], exhausted: '0', elected: [0, 1] };
  await show(<ContestView account={account} working={{ rounds: [round, round] } as never} />, ['result']);
  await screen.findByText(/ERS97/);
  screen.getByText('Passed over · Substitute 1');
  screen.getByText(/The limits on seats then decide/);
});

it.each([
  ['a candidate', {}, { option: 1, name: 'Bob' }],
  ['a list', { list: 'Reds' }, { option: null, name: 'Reds' }],
])('says that %s who missed a condition had too little support', async (_, bob, who) => {
  const options = [ADA, { name: 'Bob', votes: 5, passed_over: true, ...bob }, { name: 'Cyd', votes: 4, passed_over: true }];
  const passed = [
    { who, reason: { kind: 'condition' } },
    { who: { option: 2, name: 'Cyd' }, reason: { kind: 'maximum' } },
  ];
  await show(<ContestView account={under(accountOf(options), {}, { passed_over: passed })} working={undefined} />, ['result']);
  expect((await screen.findByText('Too little support')).closest('tr')?.textContent).toContain('Bob');
  expect(screen.getByText('Passed over').closest('tr')?.textContent).toContain('Cyd');
});

it('shows each count by itself, with its quota, and no zero for somebody left out', async () => {
  const step = { options: [], exhausted: '0', lost: '0', keep: [], quota: '4.5' };
  const first = { ...step, step: 'first', votes: ['7', '8'], elected: [1] };
  const surplus = { ...step, step: 'surplus', options: [1], value: '0.43', votes: ['10.5', '4.5'], elected: [0] };
  const account = accountOf([ADA, { name: 'Bob', votes: 8, deciding: '0', left_out: true }], {
    method: 'wigm-stv',
    figure: 'final-round',
    earlier_counts: [{ left_out: [], elected: [1, 0], rounds: [first, surplus] }],
  });
  const last = { ...first, votes: ['15', '0'], quota: '5', elected: [0] };
  await show(<ContestView account={account} working={{ rounds: [last] }} />, ['result']);
  const countOf = async (name: string) => (await screen.findByRole('heading', { name })).parentElement?.textContent;
  expect(await countOf('Count 1 of 2: with every candidate')).toMatch(/transfer value 0\.43.*Bob8.*Quota4\.54\.5$/);
  expect(await countOf('Count 2 of 2: without Bob')).toMatch(/Ada15 – Chosen in this countQuota5$/);
  expect(screen.getByText('Left out').parentElement?.textContent?.trim()).toBe('Bob8Left out');
});

it.each([
  ['candidates', [{ name: 'Bob', option: 1, seats: 1 }], false, 'would elect Bob.'],
  ['candidates', [], false, 'would elect nobody.'],
  ['candidates', [], true, 'a person would have to decide a tie.'],
  ['motion', [], false, 'the motion would not be carried.'],
] as const)('says what today’s count would decide: %s, %j, %s', async (kind, winners, awaits, said) => {
  const account = accountOf([ADA, { name: 'Bob' }], { kind, other_result: { winners: [...winners], awaits_tie: awaits } });
  await show(<Sentences accounts={[account]} />, ['result']);
  expect((await screen.findByText(/certified under the earlier counting rules/)).textContent).toContain(said);
});

it.each(['carried', 'pending'] as const)('warns once of a motion that lists No first: %s', async (verdict) => {
  const sides = { in_favour: 'No', against: 'Yes' };
  const account = accountOf(
    [
      { name: 'No', votes: 5 },
      { name: 'Yes', votes: 2 },
    ],
    { kind: 'motion', verdict, misleading_sides: sides },
  );
  await show(
    <>
      <Sentences accounts={[account]} />
      <ContestView account={account} working={undefined} />
    </>,
    ['result'],
  );
  expect(
    await screen.findAllByText(/votes for “No” count in favour of the motion, and votes for “Yes” count against it/),
  ).toHaveLength(1);
});

it('does not call an abstention elected in the steps of the count', async () => {
  const account = accountOf([ADA, { name: 'Abstain', votes: 7, mark: 'vacant', seats: 1 }], {
    method: 'scottish-stv',
    figure: 'first-preferences',
    seats: 2,
    vacant_seats: 1,
  });
  const round = { step: 'first', options: [], votes: ['7', '7'], elected: [0, 1], exhausted: '0', lost: '0', keep: [], quota: '5' };
  await show(<ContestView account={account} working={{ rounds: [round] }} />, ['result']);
  const rows = await screen.findAllByRole('rowheader', { name: 'Abstain', hidden: true });
  expect(rows.map((row) => row.parentElement?.textContent).join()).toMatch(
    /^Abstain71 .*vacant.*,Abstain7 – Chosen in this count$/i,
  );
});

const cellsOf = async (name: string) => {
  const row = (await screen.findAllByRole('rowheader', { name, hidden: true })).at(-1)?.parentElement;
  return [...(row?.querySelectorAll('td') ?? [])].map((cell) => cell.textContent);
};

it('shows the votes that each step moved, and no figure for the excluded', async () => {
  const step = { options: [], exhausted: '0', lost: '0', keep: [], quota: '4', elected: [] };
  const rounds = [
    { ...step, step: 'first', votes: ['6', '1', '0'] },
    { ...step, step: 'surplus', options: [0], votes: ['4', '2.5', '0'], exhausted: '0.5' },
    { ...step, step: 'exclude', options: [1], votes: ['4', '0', '0'], exhausted: '3', quota: '2' },
  ];
  const account = accountOf([ADA, { name: 'Bob', votes: 1, deciding: '0' }, { name: 'Cyd' }], {
    method: 'meek-stv',
    figure: 'final-round',
  });
  await show(<ContestView account={account} working={{ rounds }} />, ['result']);
  expect(await cellsOf('Ada')).toEqual(['6', '4 (−2)', '4']);
  expect(await cellsOf('Bob')).toEqual(['1', '2.5 (+1.5)', '– (−2.5)']);
  expect(await cellsOf('Cyd')).toEqual(['0', '0', '0']);
  expect(await cellsOf('No further preference')).toEqual(['0', '0.5 (+0.5)', '3 (+2.5)']);
  expect(await cellsOf('Quota')).toEqual(['4', '4', '2']);
  expect(document.querySelector('.result-grid tbody tr:nth-child(2)')?.textContent?.trim()).toBe('Bob1–');
});

it('says that the steps of a list method are seats, and gives each winning average', async () => {
  const step = { step: 'seat', options: [0], exhausted: '0', lost: '0', keep: [], elected: [] };
  const rounds = [1, 2].map((divisor) => ({ ...step, divisor, votes: [String(divisor)] }));
  const account = accountOf([{ name: 'Red', votes: 75 }], { kind: 'lists', method: 'dhondt', decimals: 1 });
  await show(<ContestView account={account} working={{ rounds }} />, ['result']);
  expect(await cellsOf('Red')).toEqual(['1', '2']);
  expect(await cellsOf('Winning average')).toEqual(['7.5 ÷ 1', '7.5 ÷ 2']);
  screen.getByText(/number of seats that the list has/);
});

it.each([
  ['elected', 1, 'ChairElected: Ada. 1 seat is not filled.'],
  ['nobody-qualified', 0, 'ChairNobody is elected, because of the rules for this question.Explained in en.'],
] as const)('tells of a vacant seat once: %s', async (verdict, unfilled, said) => {
  const account = under(accountOf([ADA], { verdict, unfilled_seats: unfilled }), {}, { vacant: 1 });
  await show(<Sentences election="e" accounts={[{ ...account, explanations: ['The count left 1 seat vacant.'] }]} />, ['result']);
  await vi.waitFor(() => expect(document.body.textContent).toBe(said));
});

it('does not re-open nominations for None of the above', async () => {
  const none = { name: 'None of the above', mark: 'vacant', seats: 2 } as const;
  await show(<Sentences accounts={[accountOf([none], { verdict: 'vacant', vacant_seats: 2, without_reopening: true })]} />, [
    'result',
  ]);
  await screen.findByText('Nobody is elected. 2 seats are not filled.');
});

it('shows no votes and the share of yes', async () => {
  const account = under(accountOf([{ ...ADA, against: 3, share: '70.0' }]), { ballot: 'yes-no-by-share' });
  await show(<ContestView account={account} working={undefined} />, ['result']);
  expect(await rowOf('Ada')).toMatch(/^Ada7370\.0\s?%Elected/);
  expect(document.body.textContent).not.toContain('Most votes win');
});

it('names the people on lists', async () => {
  const person = (name: string) => ({ who: { name, option: null }, seat: null, list: 'Red' });
  const lists = [{ who: { name: 'Red', option: 0 }, votes: 7, average: null, seats: 1 }];
  const account = under(
    accountOf([{ ...ADA, name: 'Red' }], {
      kind: 'lists',
      method: 'dhondt',
      corrected_people: [{ original: 'Bob', corrected: 'Rob' }],
    }),
    { lists: {} },
    { lists, seated: [person('Ada')], substitutes: [person('Bob')] },
  );
  await show(
    [<Sentences key="sentences" accounts={[account]} />, <ContestView key="figures" account={account} working={undefined} />],
    ['result'],
  );
  await screen.findByText('Seats: Red (1). Elected: Ada.');
  expect(screen.getByRole('table', { name: /Lists and their people/ }).textContent).toContain('Red1AdaRob (corrected from Bob)');
});

it.each([
  ['no-quorum', 'Nothing is decided, because the quorum was not met.'],
  ['nobody-qualified', 'Nobody is elected, because of the rules for this question.'],
] as const)('gives the true reason for %s', async (verdict, reason) => {
  await show(<Sentences accounts={[under(accountOf([{ name: 'Ada' }], { verdict }), {})]} />, ['result']);
  await screen.findByText(reason);
});

it('shows the rules and the labels, and leaves the ties to the explanations', async () => {
  const rules = { candidates: [{ name: 'Ada', employer: 'Acme' }] };
  const ties = [{ round: 0, between: [0, 1], picked: [0], stake: 'election', ended_by: 'person' }] as never;
  const election = { id: 'e', contests: [{ ...contestOf('Ada Bob'), rules }] } as never;
  await show(
    <ContestView election={election} account={under(accountOf([ADA, { name: 'Bob' }], { ties }), rules)} working={undefined} />,
    ['result'],
  );
  await screen.findByText('(employer: Acme)');
  fireEvent.click(await screen.findByText('The rules for this question'));
  await screen.findByText('A rule.');
  expect(document.body.textContent).not.toContain('were tied');
});

it('shows each list’s votes and seats where averages decide', async () => {
  const lists = [{ who: { name: 'Union', option: null }, votes: 5, average: '4', seats: 2 }];
  await show(
    <ContestView account={under(accountOf([ADA]), { ballot: 'strike-outs', lists: {} }, { lists })} working={undefined} />,
    ['result'],
  );
  expect(await rowOf('Union')).toMatch(/^Union52/);
  screen.getByText(/by each list’s average/);
});
