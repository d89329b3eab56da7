import { expect, expectTypeOf, it } from 'vitest';
import { METHODS, STATUTES } from 'voting-sdk/api/counting';
import { sectionOf } from '../../i18n/catalogues';
import { settingsOf } from '../admin/settings';
import { hasDecidingLot, columnName, optionsToRead, optionsToSend, stemOf, defaultMethod, type CountOptions, type FileSummary } from './protocol';

const adminDe = await sectionOf('admin', 'de');
const adminEn = await sectionOf('admin', 'en');
const countDe = await sectionOf('count', 'de');
const countEn = await sectionOf('count', 'en');

const told = (method: FileSummary['method']): FileSummary => ({ method }) as FileSummary;

it('rankings for several seats are counted in proportion, and other ballots as they are', () => {
  expect(defaultMethod(told('instant-runoff'), 3)).toBe('scottish-stv');
  expect(defaultMethod(told('scottish-stv'), 1)).toBe('instant-runoff');
  expect(defaultMethod(told('score'), 3)).toBe('score');
});

it('asks for no rule that a method does not have, and for none that is as usual', () => {
  const asked: CountOptions = { majority: 'absolute', ties: 'usual', quorum_percent: 50, roll: 240, title: '', seats: 2 };
  expect(optionsToSend(asked, 'plurality')).toEqual({ method: 'plurality', majority: 'absolute', quorum_percent: 50, roll: 240, seats: 2 });
  expect(optionsToSend(asked, 'meek-stv')).toEqual({ method: 'meek-stv', seats: 2 });
  expect(optionsToSend({ ties: 'fail' }, 'dhondt')).toEqual({ method: 'dhondt' });
  expect(optionsToSend({ ties: 'fail' }, 'schulze')).toEqual({ method: 'schulze', ties: 'fail' });
  const settings = { overvote: 'next-rank', unranked: 'no-opinion', 'earlier-stages': '' };
  expect(optionsToSend({ settings, rules: 'maine' }, 'instant-runoff')).toEqual({ method: 'instant-runoff', settings: { overvote: 'next-rank' }, rules: 'maine' });
  expect(optionsToSend({ settings, rules: 'maine' }, 'schulze')).toEqual({ method: 'schulze', settings: { unranked: 'no-opinion' } });
  expect(optionsToSend({ settings, rules: 'maine' }, 'borda')).toEqual({ method: 'borda' });
  expect(optionsToSend({ settings, rules: 'scotland' }, 'score')).toEqual({ method: 'score' });
});

it('previews a file without the rules that are as usual', () => {
  expect(optionsToRead({ best: 'usual', ties: 'usual', sheet: 'usual' })).toEqual({ sheet: 'usual' });
  expect(optionsToRead({ best: 'highest', subject: 'motion', method: 'schulze' })).toEqual({ best: 'highest', method: 'schulze' });
});

it.each([
  ['en', adminEn.questions.settings, countEn.choices.rules],
  ['de', adminDe.questions.settings, countDe.choices.rules],
])('has words for every setting, value and statute that the library declares: %s', (_, settings, rules) => {
  for (const [name, values] of METHODS.flatMap((method) => settingsOf(method, true))) {
    const words = settings[name as keyof typeof settings];
    expect(Object.keys(words)).toEqual(expect.arrayContaining(['title', ...values]));
  }
  expect(Object.keys(rules)).toEqual(expect.arrayContaining(['title', 'none', ...Object.keys(STATUTES)]));
});

it('names a column by its number where its heading would be taken for another or for several', () => {
  const headings = ['Ada', 'Lark, Bob', '2', 'Cyd', 'Cyd', ''];
  expect(headings.map((_, place) => columnName(headings, place))).toEqual(['Ada', '2', '3', '4', '5', '6']);
});

it('saves reports under the name of the file', () => {
  expect(['ward.1.csv', 'ballots', '.csv'].map(stemOf)).toEqual(['ward.1', 'ballots', 'ballots']);
});

// The compiler does not check `.d.ts` files, so a name that `counter.d.ts` fails to import would silently become `any`.
it('has a type for every field that the counter declares', () => {
  expectTypeOf<CountOptions[keyof CountOptions]>().not.toBeAny();
  expectTypeOf<FileSummary[keyof FileSummary]>().not.toBeAny();
});

it('mentions a lot only if a seat may depend on it', () => {
  const outcome = { ties: [{ purpose: 'election', options: [0, 1], by: { kind: 'lot' } }] };
  const won = (all: number[]) => all.map((seats) => ({ name: '', seats }));
  expect(hasDecidingLot({ method: 'plurality', options: won([1, 0]), outcome })).toBe(true);
  expect(hasDecidingLot({ method: 'plurality', options: won([0, 0]), outcome })).toBe(false);
  expect(hasDecidingLot({ method: 'meek-stv', options: won([0, 0]), outcome })).toBe(true);
});
