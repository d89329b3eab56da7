import { createElement } from 'react';
import { expect, it } from 'vitest';
import { sectionOf } from '../../../i18n/catalogues';
import { rendered } from '../../ruled/testing';
import { ThresholdAdvice } from './ThresholdAdvice';

const admin = await sectionOf('admin', 'en');

const trustees = ['Ann', 'Ben', 'Cem', 'Dan'].map((name) => ({ name }));

const advice = (threshold: number): string =>
  rendered(createElement(ThresholdAdvice, { threshold, trustees }), { admin }).innerHTML;

it('names the safe threshold, and says when one trustee can decrypt alone', () => {
  expect(advice(1)).toContain('can decrypt alone');
  expect(advice(2)).not.toContain('can decrypt alone');
  expect(advice(2)).toContain('Choose 3 or more');
  expect(advice(3)).toBe('');
});
