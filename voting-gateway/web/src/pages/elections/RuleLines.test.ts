import { createElement, type ReactNode } from 'react';
import { expect, it } from 'vitest';
import { METHODS } from 'voting-sdk/api/counting';
import type { Contest } from 'voting-sdk/api/types';
import { catalogueOf, sectionOf } from '../../i18n/catalogues';
import { useRuleName } from '../result/useRuleName';
import { rendered } from '../ruled/testing';
import { contestOf } from '../vote/testing';
import { RuleLines } from './RuleLines';

const de = await catalogueOf('de');
const en = await catalogueOf('en');
const result = await sectionOf('result', 'en');

const render = (node: ReactNode, locale = 'en'): HTMLElement => rendered(node, locale === 'en' ? { ...en, result } : de, locale);

const linesOf = (contest: Contest, locale?: string): string[] =>
  [...render(createElement(RuleLines, { contest, withMethod: true }), locale).querySelectorAll('li')].map(({ textContent }) =>
    textContent.trim(),
  );

const RuleName = ({ contest }: { contest: Contest }): string => useRuleName()(contest);
const nameOf = (contest: Contest): string => render(createElement(RuleName, { contest })).textContent;

const { thresholds } = contestOf('a');
const motion = (numerator: number, denominator: number, rest: object = {}): Contest =>
  contestOf('For Against', {
    motion: true,
    thresholds: { ...thresholds, ties: 'fail' },
    required_majority: { numerator, denominator, comparison: 'at-least', base: 'cast', ...rest },
  });

it('states a motion’s majority, and what an abstention does', () => {
  expect(linesOf(motion(3, 4))).toEqual(['The motion needs at least three quarters of the votes cast. Abstentions do not count.']);
  expect(linesOf(motion(3, 4), 'de')).toEqual([
    'Der Antrag braucht mindestens drei Viertel der abgegebenen Stimmen. Enthaltungen zählen nicht.',
  ]);
  expect(linesOf(motion(3, 5, { comparison: 'more-than', base: 'with-abstentions' }))).toEqual([
    'The motion needs more than 60\u00a0% of the votes, including abstentions.',
  ]);
  expect(linesOf(motion(5, 6, { base: 'entitled' }))).toEqual(['The motion needs at least 5/6 of all votes, whether cast or not.']);
  expect(linesOf({ ...motion(1, 1), required_majority: undefined })).toEqual([
    'The motion needs more votes for than against. Abstentions do not count.',
  ]);
});

it('states a quorum that counts heads as one of voters', () => {
  const quorum = (of: 'voters' | 'weight', isByHead: boolean) =>
    linesOf(contestOf('Ada Bob', { by_head: isByHead, thresholds: { ...thresholds, quorum_percent: 60, quorum_of: of } }));
  expect(quorum('weight', true)).toEqual(quorum('voters', true));
  expect(quorum('weight', false)).not.toEqual(quorum('voters', false));
});

it('does not say that a tie fails where half is enough', () => {
  expect(linesOf(motion(1, 2)).join()).not.toContain('tie');
});

it('says how other questions are counted', () => {
  expect(linesOf(contestOf('a b c d', { seats: 3 }))).toEqual(['Most votes win, 3 seats.', 'A tie is decided by lot.']);
  expect(linesOf(contestOf('a b', { thresholds: { ...thresholds, majority: 'simple' } }))[0]).toBe(
    'A winner needs more than half of the votes cast. Blank ballots do not count.',
  );
  expect(linesOf(contestOf('a b', { method: 'instant-runoff' }))[0]).toContain('it moves on to your next');
});

it('heads a result with the rule that decided it', () => {
  const twoThirds = { thresholds: { ...thresholds, majority: 'two-thirds' } } as const;
  expect(nameOf(contestOf('Yes No', twoThirds))).toBe('Needs at least two thirds of the votes cast');
  expect(nameOf(contestOf('a b', { ...twoThirds, method: 'approval' }))).toBe(
    'Approval voting · Needs at least two thirds of the votes cast',
  );
  expect(nameOf(motion(1, 1))).toBe('Needs at least 100\u00a0% of the votes cast');
  expect(nameOf(contestOf('a b'))).toBe('Most votes win');
});

it.each(METHODS)('says whom an order for ties picks in %s', (method) => {
  const excludes = method === 'instant-runoff' || method.endsWith('-stv');
  const words = excludes
    ? 'In a tie for last place, whoever is listed first is excluded.'
    : 'A tie goes to whoever is listed first.';
  expect(linesOf(contestOf('a b', { method, tie_order: ['a', 'b'] }))).toContain(`${words} The order was fixed in advance.`);
});

it('names the order for ties if each voter sees another', () => {
  const words = 'For ties, the names are listed in this order: a, b, c.';
  for (const rule of [{ tie_order: ['a', 'b', 'c'] }, { rules: { ties: ['listed'] } }]) {
    expect(linesOf(contestOf('a b c', { ...rule, order: 'drawn' }))).toContain(words);
    expect(linesOf(contestOf('a b c', rule))).not.toContain(words);
  }
  expect(linesOf(contestOf('a b c', { order: 'drawn' }))).not.toContain(words);
});
