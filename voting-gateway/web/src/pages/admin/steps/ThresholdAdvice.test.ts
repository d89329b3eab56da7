import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { IntlProvider } from 'use-intl';
import { expect, it } from 'vitest';
import { sectionOf } from '../../../i18n/catalogues';
import { ThresholdAdvice } from './ThresholdAdvice';

const admin = await sectionOf('admin', 'en');

const trustees = ['Ann', 'Ben', 'Cem', 'Dan'].map((name) => ({ name }));

function advice(threshold: number): string {
  const settings = { locale: 'en', messages: { admin }, timeZone: 'UTC' };
  return renderToStaticMarkup(
    createElement(IntlProvider, settings as never, createElement(ThresholdAdvice, { threshold, trustees })),
  );
}

it('names the safe threshold, and says when one trustee can decrypt alone', () => {
  expect(advice(1)).toContain('can decrypt alone');
  expect(advice(2)).not.toContain('can decrypt alone');
  expect(advice(2)).toContain('Choose 3 or more');
  expect(advice(3)).toBe('');
});
