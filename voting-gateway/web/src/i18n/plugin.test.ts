// @vitest-environment node
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createTranslator } from 'use-intl/core';
import { expect, it, onTestFinished } from 'vitest';
import { baseCatalogues, readCatalogues } from './plugin';

function folderWith(files: Record<string, string | object>): string {
  const folder = mkdtempSync(join(tmpdir(), 'locales-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, texts] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), typeof texts === 'string' ? texts : JSON.stringify(texts));
  }
  return folder;
}

const modulesIn = (folder: string) => Object.fromEntries(readCatalogues(folder).modules((name) => `./${name}`));

it('takes a new folder as a language, and fills its gaps with English', () => {
  const folder = folderWith({
    'en/language.ftl': 'language-name = English',
    'en/base.json': { vote: { cast: 'Cast', back: 'Back', next: 'Next' } },
    'en/admin.json': { title: 'Administration' },
    'cy/language.ftl': 'language-name = Cymraeg',
    'cy/base.json': { vote: { cast: 'Bwrw', back: '', gone: 'Wedi mynd' } },
  });
  expect(Object.entries(readCatalogues(folder).languages)).toEqual([
    ['en', 'English'],
    ['cy', 'Cymraeg'],
  ]);
  expect(Object.keys(modulesIn(folder))).toEqual(['admin.en', 'en', 'admin.cy', 'cy']);
  expect(modulesIn(folder)).toMatchObject({
    cy: 'export default {"vote":{"cast":"Bwrw","back":"Back","next":"Next"}}',
    'admin.cy': 'export{default}from"./admin.en"',
  });
});

it('gives each language its own Fluent message where English names one', () => {
  const folder = folderWith({
    'en/result.ftl': 'result-yes = Yes\nresult-no = No',
    'en/base.json': { yes: '@result-yes', no: '@result-no' },
    'en/answers.json': { yes: '@result-yes' },
    'cy/result.ftl': 'result-yes = Ie',
    'cy/base.json': { yes: '@result-yes' },
  });
  expect(modulesIn(folder)).toMatchObject({
    cy: 'export default {"yes":"Ie","no":"No"}',
    'answers.cy': 'export default {"yes":"Ie"}',
  });
});

it('refuses a message that does not exist, and a second translation of one that does', () => {
  const english = { 'en/base.json': { yes: '@result-yes' } };
  expect(() => modulesIn(folderWith(english))).toThrow('no Fluent file has result-yes');
  const twice = { ...english, 'en/result.ftl': 'result-yes = Yes', 'cy/base.json': { yes: 'Ie' } };
  expect(() => modulesIn(folderWith(twice))).toThrow('translate result-yes in its Fluent file');
});

it.each([
  ['l\'{ $count }\' <b> { "{" }{ "}" }\'#', "l'2' <b> {}'#"],
  ['{ $count ->\n [1] once\n [one] one\n *[many] # { $count }{ "\\u00A0" }x\n}', '# 2\u00a0x'],
])('keeps the meaning of the Fluent message %j', (message, text) => {
  const folder = folderWith({ 'en/result.ftl': `result-test = ${message}`, 'en/base.json': { test: '@result-test' } });
  const messages = baseCatalogues(folder)[0]?.[1] as { test: string };
  expect(createTranslator({ locale: 'en', messages })('test', { count: 2 })).toBe(text);
});

it.each(['{ NUMBER($count) }', '{ $kind ->\n *[motion] Carried\n}'])('refuses %j, which pages cannot format', (message) => {
  const folder = folderWith({ 'en/result.ftl': `result-test = ${message}`, 'en/base.json': { test: '@result-test' } });
  expect(() => modulesIn(folder)).toThrow('pages cannot use the Fluent message result-test');
});
