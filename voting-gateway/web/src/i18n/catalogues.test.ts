import { createTranslator } from 'use-intl/core';
import { describe, expect, it } from 'vitest';
import { METHODS } from 'voting-sdk/api/counting';
import { LOCALES } from '../preferences';

const files = import.meta.glob<object>('../../../locales/*/*.json', { eager: true, import: 'default' });

function allTexts(locale: string): object {
  const own = Object.entries(files).map(([path, texts]) => [...path.split(/[/.]/).slice(-3, -1), texts] as [string, string, object]);
  return Object.assign({}, ...own.filter(([tag]) => tag === locale).map(([, name, texts]) => (name === 'base' ? texts : { [name]: texts })));
}

const flat = (value: object, prefix = ''): [string, string][] =>
  Object.entries(value).flatMap(([key, inner]) => (typeof inner === 'string' ? [[prefix + key, inner]] : flat(inner as object, `${prefix}${key}.`)));

/** Lists a message's values and tags. Braces alternate: those around a value hold those around its plural forms or choices. */
function slots(text: string): string[] {
  let depth = 0;
  const found = [...text.matchAll(/\{(\w*)|\}|<(\w+)>/g)].flatMap(([token, name, tag]) => {
    if (tag) return [token];
    depth += token === '}' ? -1 : 1;
    return name && depth % 2 === 1 ? [name] : [];
  });
  return [...new Set(found)].sort();
}

const english = new Map(flat(allTexts('en')));

/** The sections that no voter or trustee needs. */
const FOR_OFFICERS = ['admin', 'chair', 'count', 'decisions', 'desk', 'erasure', 'mail', 'mailServer', 'members', 'network', 'nominations', 'organisation', 'paper', 'partners', 'people', 'remedies', 'start', 'trusteeMail', 'webhooks'];
/** Voters with an account need these, although their section is for officers. */
const PASSWORD_PAGES = /^people\.(password|forgotten)\./;
/** The editor writes these onto the ballot, in the organiser's language. */
const ANSWERS = /^admin\.(questions\.(yes|no)|statutes\.(motion\.(for|against)|reopen\.name))$/;

describe('catalogues', () => {
  it('have every text in German', () => {
    expect(flat(allTexts('de')).map(([key]) => key)).toEqual([...english.keys()]);
  });

  it('name every count method', () => {
    expect(METHODS.filter((method) => !english.has(`methods.${method}`))).toEqual([]);
  });

  it.each(['fr', 'es'])('have every text for voters in %s, marked as model-translated', (locale) => {
    const own = new Map(flat(allTexts(locale)));
    const forVoters = [...english.keys()].filter((key) => PASSWORD_PAGES.test(key) || ANSWERS.test(key) || !FOR_OFFICERS.includes(key.split('.')[0] ?? ''));
    expect(forVoters.filter((key) => !own.has(key))).toEqual([]);
    expect(own.get('language.translatedBy')).toBe('model');
  });

  it.each(LOCALES)('use the values of the English messages in %s', (locale) => {
    // An empty text counts as untranslated.
    for (const [key, text] of flat(allTexts(locale)).filter(([, text]) => text !== '')) {
      expect({ key, isKnown: english.has(key), slots: slots(text) }).toEqual({ key, isKnown: true, slots: slots(english.get(key) ?? '') });
    }
  });

  it.each(LOCALES)('use no skeletons, which the built pages cannot parse, in %s', (locale) => {
    expect(flat(allTexts(locale)).filter(([, text]) => /,\s*::/.test(text))).toEqual([]);
  });

  it.each(LOCALES)('can be read in %s', (locale) => {
    const [messages, errors] = [allTexts(locale), [] as unknown[]];
    const t = createTranslator({ locale, messages, onError: (error) => errors.push(error) }) as unknown as { raw(key: string): string; rich(key: string, values: object): unknown };
    for (const [key, text] of flat(messages)) {
      const given = Object.fromEntries(slots(text).map((name) => [name, name === 'count' ? 2 : 'x']));
      t.rich(key, { ...given, time: () => 'now', ...(text.includes('{time}') ? { time: 'now' } : {}) });
    }
    expect(errors).toEqual([]);
  });
});
