// @vitest-environment node
// Checks the built files against the oldest browsers. WEB_DIST selects a folder other than the committed one.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { HANDLED } from './handled';
import { tooNewInScript } from './scripts';
import { tooNewInStyles } from './styles';

const assets = join(process.env.WEB_DIST || fileURLToPath(new URL('../../../dist', import.meta.url)), 'assets');
const built = (ending: string): { name: string; text: string }[] =>
  readdirSync(assets)
    .filter((name) => name.endsWith(ending))
    .map((name) => ({ name, text: readFileSync(join(assets, name), 'utf8') }));

const isHandled = (feature: string, where: string): boolean =>
  HANDLED.some((one) => new RegExp(`(${one.feature.source})$`).test(feature) && (one.where?.test(where) ?? true));

describe('the oldest browsers', () => {
  it.each(['.js', '.css'])('can read every %s file, or handled.ts says how they manage', (ending) => {
    const uses = built(ending).flatMap(({ name, text }) =>
      ending === '.css' ? tooNewInStyles(text) : [...tooNewInScript(text)].map((feature) => ({ feature, where: name })),
    );
    expect(uses.length).toBeGreaterThan(0);
    expect(uses.filter(({ feature, where }) => !isHandled(feature, where))).toEqual([]);
  });

  it('get polyfills in the page and in its workers', () => {
    const programs = built('.js').filter(({ name }) => /^(index|keeper|verifier|worker)-/.test(name));
    expect(programs.filter(({ text }) => text.includes('{hasOwn:'))).toHaveLength(4);
  });
});

describe('the check', () => {
  it.each(['await a', 'a ??= b', 'class A { #b }', 'class A { static {} }', '/a/v', 'a?.b(...c, d).e', 'export * as a from "b"'])(
    'refuses the syntax %s',
    (code) => {
      expect(() => tooNewInScript(code)).toThrow(SyntaxError);
    },
  );

  it.each([
    ['AbortSignal.any(a)', 'any_static'],
    ['structuredClone(a)', 'structuredClone'],
    ['new window.WeakRef(a)', 'WeakRef'],
    ['crypto.randomUUID()', 'randomUUID'],
    ['Object.groupBy(a, b)', 'groupBy'],
    ['BigInt.sqrt(a)', 'BigInt.sqrt'],
    ['Promise.withResolvers()', 'withResolvers'],
    ['a.toSpliced(1)', 'toSpliced'],
    ['a.union(b)', 'union'],
    ['a.requestSubmit()', 'requestSubmit'],
    ['a.values().map(b)', 'Iterator.map'],
    ['/(?<!a)b/', 'lookbehind'],
    ['RegExp(`(?<=a)b`)', 'lookbehind'],
    ['new Worker(a, { type: "module" })', 'ecmascript_modules'],
    ['new Intl.DateTimeFormat(a, { dateStyle: "short" })', 'dateStyle'],
  ])('finds %s', (code, feature) => {
    expect([...tooNewInScript(code)]).toEqual([expect.stringContaining(feature)]);
  });

  it.each([
    ['a { b { color: red } }', 'nesting'],
    ['@layer a { b { color: red } }', 'layer'],
    ['a:has(b) { color: red }', 'has'],
    ['a:is(b, c) { color: red }', 'is'],
    ['a { inset: 0 }', 'inset'],
    ['a { display: flex; gap: 1px }', 'flex_context'],
    ['a { color: color-mix(in srgb, red, blue) }', 'color-mix'],
    ['a { height: 1dvh }', 'viewport'],
    ['@media (width < 1px) { a { color: red } }', 'range_syntax'],
  ])('finds %s', (css, feature) => {
    expect(tooNewInStyles(css).map((use) => use.feature)).toEqual([expect.stringContaining(feature)]);
  });

  it('passes what is old enough, or has a fallback', () => {
    expect([...tooNewInScript('a?.map(b).flat() ?? 2n ** BigInt(c.replaceAll(d, e))')]).toEqual([]);
    expect(tooNewInStyles('a { display: grid; gap: 1px; height: 1vh; height: 1dvh }')).toEqual([]);
  });
});
