import { join } from 'node:path';
import { createTranslator } from 'use-intl/core';
import { describe, expect, it } from 'vitest';
import { METHODS } from 'voting-sdk/api/counting';
import { LOCALES } from '../preferences';
import { readMessages } from './fluent';
import { messageIdIn } from './plugin';

const files = import.meta.glob<object>('../../../locales/*/*.json', { eager: true, import: 'default' });

function written(locale: string): object {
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

type Texts = { [key: string]: string | Texts };

/** The keys of the texts that come from Fluent messages, and the ids of those. */
const shared = new Map(flat(written('en')).flatMap(([key, text]) => (messageIdIn(text) ? [[key, text.slice(1)]] : [])));

/** Returns what a language has of its own: the texts of its pages, and the Fluent messages that they use. */
function allTexts(locale: string): object {
  const messages = readMessages(join(import.meta.dirname, '../../../locales', locale));
  const texts = structuredClone(written(locale)) as Texts;
  for (const [key, id] of shared) {
    const path = key.split('.');
    const name = path.pop() ?? '';
    let group = texts;
    for (const step of path) {
      group[step] ??= {};
      group = group[step] as Texts;
    }
    const message = messages(id);
    if (message === undefined) delete group[name];
    else group[name] = message;
  }
  return texts;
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
    const keys = flat(written('en')).map(([key]) => key);
    expect(flat(written('de')).map(([key]) => key)).toEqual(keys.filter((key) => !shared.has(key)));
    expect(new Set(flat(allTexts('de')).map(([key]) => key))).toEqual(new Set(keys));
  });

  it('repeat no sentence of a Fluent message about results, rules or notices', () => {
    const files = Object.values(import.meta.glob<string>('../../../locales/en/*.ftl', { eager: true, query: '?raw', import: 'default' }));
    const sentences = [...files.join('\n').matchAll(/^(?:result|minutes|mail-notice)-\S+ = (.{30,})$/gm)];
    const bare = (text = ''): string => text.replace(/\{.*?\}|\.$/g, '');
    const known = new Set(sentences.map(([, text]) => bare(text)).filter((text) => text.length > 20));
    expect(known.size).toBeGreaterThan(100);
    expect(flat(written('en')).filter(([, text]) => known.has(bare(text)))).toEqual([]);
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
