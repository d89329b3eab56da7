// @vitest-environment node
// Checks the build's freshness and size budgets. WEB_DIST selects a folder other than the committed one.
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { sourceHash } from '../../scripts/source-hash.mjs';

const committed = join(dirname(fileURLToPath(import.meta.url)), '../../dist');
const dist = process.env.WEB_DIST || committed;
const LOCALES = readdirSync(join(committed, '../../locales'));
const KB = 1_000;
const FIRST_LOAD_JS = 128.9 * KB;
/** The styles of all pages together. */
const ALL_CSS = 17 * KB;
/** The way from a link to the ballot, beyond the election list. */
const BALLOT_JS = 22 * KB;
/** The sealing worker, with its own copy of the curve. */
const WORKER_JS = 20 * KB;
/** The verifying worker, which replays every rule and loads only on request. */
const VERIFIER_JS = 71.6 * KB;
/** The trustee's worker, which verifies too, and also deals and decrypts. */
const KEEPER_JS = 66.8 * KB;
/** The WebAssembly counter. */
const COUNTER_WASM = 1_000 * KB;
/** The WebAssembly mixer. */
const MIXER_WASM = 830 * KB;
/** The WebAssembly count that the verifying worker runs. */
const RECOUNTER_WASM = 300 * KB;
/** Verifying the election, signing, and the receipt's page. It has the curve. */
const CASTING_JS = 30.5 * KB;
/** The entry script. */
const BEGINNING_JS = 19 * KB;
/** Browsers fetch this many files from a host in parallel. */
const AT_A_TIME = 6;

const html = readFileSync(join(dist, 'index.html'), 'utf8');
/** The index pages for voting links, by language. */
const linkPages = LOCALES.map((language) => ({ language, page: readFileSync(join(dist, `vote.${language}.html`), 'utf8') }));
const assets = readdirSync(join(dist, 'assets'));
const textOf = (name: string): string => readFileSync(join(dist, 'assets', name), 'utf8');
const gzipped = (name: string): number => gzipSync(readFileSync(join(dist, 'assets', name)), { level: 9 }).length;
const total = (names: Iterable<string>): number => [...names].reduce((sum, name) => sum + gzipped(name), 0);
const isCss = (name: string): boolean => name.endsWith('.css');
const namedIn = (page: string): string[] => [...page.matchAll(/\/assets\/([\w.-]+\.(?:js|css))/g)].map(([, name]) => name ?? '');
const inHtml = namedIn(html);
const programOf = (name: string): string => inHtml.find((file) => file.startsWith(`${name}-`) && file.endsWith('.js')) ?? '';
const [entry, application] = [programOf('index'), programOf('application')];

/** Returns a script and its transitive static imports. */
function withImports(name: string, found = new Set<string>()): Set<string> {
  if (found.has(name)) return found;
  found.add(name);
  for (const [, other = ''] of textOf(name).matchAll(/(?:from|import)\s*["']\.\/([\w.-]+\.js)["']/g)) withImports(other, found);
  return found;
}

/** Matches the name of a page, its dynamic import and the indices of its preloaded dependencies. */
const pagePattern = (name: RegExp): RegExp =>
  new RegExp(name.source + /import\(`\.\/([\w.-]+\.js)`\)(?:\.then\(\w+=>\w+\.\w+\))?(?:,__vite__mapDeps\(\[([\d,]+)\]\))?/.source, 'g');

function pagesIn(table: string, name: RegExp): [string, string[]][] {
  const text = textOf(table);
  const files = [...(/m\.f=\[([^\]]*)\]/.exec(text)?.[1] ?? '').matchAll(/"\.\/([^"]+)"/g)].map(([, file]) => file ?? '');
  return [...text.matchAll(pagePattern(name))].map(([, path = '', script = '', numbers = '']) => {
    const beside = numbers.split(',').flatMap((number) => (number && files[Number(number)]) || []);
    return [path, [...new Set([...withImports(script), ...beside])].filter((file) => !always.includes(file))];
  });
}

/** Returns the files that each route, and each page of `pages/office.ts`, loads beyond the common ones. */
const pages = (): Map<string, string[]> =>
  new Map([
    ...pagesIn(application, /path:`([^`]+)`,access:[^}]*?/),
    ...pagesIn(assets.find((name) => name.startsWith('office-')) ?? '', /(\w+):\w+\(\(\)=>\w+\(\(\)=>/),
  ]);
const always = [...new Set([...inHtml, ...withImports(entry), ...withImports(application)])];
const kb = (bytes: number): string => `${(bytes / KB).toFixed(1)} kB`;

describe('dist', () => {
  it('is built from these sources', () => {
    expect(readFileSync(join(committed, 'source.sha256'), 'utf8').trim()).toBe(sourceHash());
  });

  it('loads what the budget allows', () => {
    const loads = pages();
    const catalogue = Math.max(...assets.filter((name) => /^(de|en)-.*\.js$/.test(name)).map(gzipped));
    const list = loads.get('/app/elections') ?? [];
    const ballot = (loads.get('/app/elections/:id/vote') ?? []).filter((name) => !list.includes(name));
    const casting = (loads.get('/app/elections/:id/receipt') ?? []).filter((name) => !ballot.includes(name));
    const js = (names: string[]): number => total(names.filter((name) => !isCss(name)));
    const css = (names: string[]): number => total(names.filter(isCss));

    const firstJs = js(always) + catalogue + js(list);
    const allCss = css(assets);
    const lines = [...loads].map(([path, names]) => `  ${path}: ${kb(js(names))} of scripts, ${kb(css(names))} of styles`);
    console.info(
      [
        `first load: ${kb(firstJs)} of scripts, ${kb(css(always) + css(list))} of styles`,
        `all styles: ${kb(allCss)}`,
        `ballot route: ${kb(js(ballot))}; casting: ${kb(js(casting))}`,
        'pages, beside what every page loads:',
        ...lines,
      ].join('\n'),
    );

    expect([...loads.keys()]).toEqual(expect.arrayContaining(['/app/keyboard', 'count', 'trustee']));
    expect(list.length * ballot.length * casting.length).toBeGreaterThan(0);
    expect(firstJs).toBeLessThanOrEqual(FIRST_LOAD_JS);
    expect(allCss).toBeLessThanOrEqual(ALL_CSS);
    expect(js(ballot)).toBeLessThanOrEqual(BALLOT_JS);
    expect(js(casting)).toBeLessThanOrEqual(CASTING_JS);
  });

  it('has no file wait for another one, and few files for the first pages', () => {
    // index.html lists every common file, so they load in parallel.
    expect(new Set(always)).toEqual(new Set(inHtml));
    expect(inHtml.length).toBeLessThanOrEqual(AT_A_TIME);
    expect(gzipped(entry)).toBeLessThanOrEqual(BEGINNING_JS);
    const loads = pages();
    expect(loads.get('/app/elections')).toHaveLength(1);
  });

  it.each(linkPages)('gives a voting link a page that names all files of the ballot, and holds its texts: $language', ({ language, page }) => {
    const loads = pages();
    const needed = new Set([...always, ...(loads.get('/vote/:id') ?? []), ...(loads.get('/app/elections/:id/vote') ?? [])]);
    expect(new Set(namedIn(page))).toEqual(needed);
    // Leave two connections for the API's requests.
    expect(needed.size).toBeLessThanOrEqual(AT_A_TIME - 2);
    const [, held = ''] = new RegExp(`id="texts-${language}">([^<]*)</script>`).exec(page) ?? [];
    const file = assets.find((name) => name.startsWith(`${language}-`)) ?? '';
    expect(`export default ${JSON.stringify(JSON.parse(held))}`).toBe(textOf(file));
  });

  it('keeps the chunk for casting from organisers who edit an election', () => {
    const wizard = withImports(assets.find((name) => name.startsWith('Wizard-')) ?? '');
    expect([...wizard].filter((name) => name.startsWith('casting-'))).toEqual([]);
  });

  it('seals in a worker of its own, which no page loads by itself', () => {
    const workers = assets.filter((name) => /^worker-.*\.js$/.test(name));
    expect(workers).toHaveLength(1);
    expect(gzipped(workers[0] ?? '')).toBeLessThanOrEqual(WORKER_JS);
    const sealing = assets.filter((name) => /^(worker|voting|SealedReview|SealingCard|sealed\.)-?.*\.js$/.test(name) && !/^sealed-/.test(name));
    expect(sealing.length).toBeGreaterThan(4);
    const loads = pages();
    for (const name of sealing) {
      expect(always).not.toContain(name);
      for (const names of loads.values()) expect(names).not.toContain(name);
    }
  });

  it('verifies elections and keeps trustees’ keys in workers of their own', () => {
    for (const [program, budget] of Object.entries({ verifier: VERIFIER_JS, keeper: KEEPER_JS })) {
      const found = assets.filter((name) => name.startsWith(`${program}-`));
      expect(found, program).toHaveLength(1);
      const [name = ''] = found;
      expect(gzipped(name), program).toBeLessThanOrEqual(budget);
      expect(always).not.toContain(name);
      for (const names of pages().values()) expect(names).not.toContain(name);
    }
  });

  it.each([
    ['counter', COUNTER_WASM],
    ['mixer', MIXER_WASM],
  ])('runs the %s in a worker that no page loads before it is needed', (program, budget) => {
    const files = assets.filter((name) => name.startsWith(program));
    expect(files.map((name) => name.replace(/-[\w-]{8}\./, '.')).sort()).toEqual([`${program}.js`, `${program}_bg.wasm`]);
    expect(total(files)).toBeLessThanOrEqual(budget);
    for (const name of files) {
      expect(always).not.toContain(name);
      for (const names of pages().values()) expect(names).not.toContain(name);
    }
  });

  it('has a small program for the verifier to count with', () => {
    const programs = assets.filter((name) => name.startsWith('recounter_bg-'));
    expect(programs).toHaveLength(1);
    expect(total(programs)).toBeLessThanOrEqual(RECOUNTER_WASM);
  });

  it('leaves the words and styles of a part to its pages', () => {
    for (const part of ['admin', 'count', 'network', 'result', 'security', 'signIn', 'trustee', 'verify']) {
      for (const locale of ['en', 'de']) {
        const words = assets.filter((name) => name.startsWith(`${part}.${locale}-`));
        expect(words, `${part}.${locale}`).toHaveLength(1);
      }
    }
    const list = pages().get('/app/elections') ?? [];
    for (const name of [...always, ...list]) expect(name).not.toMatch(/^(admin|network|Network|Wizard)/);
  });

  it('keeps to the content security policy', () => {
    for (const page of [html, ...linkPages.map((link) => link.page)]) {
      expect(page).not.toMatch(/<style|<script(?![^>]*src=| type="application\/json")|\sstyle=|\son\w+=/);
    }
    for (const name of assets.filter(isCss)) expect(textOf(name)).not.toMatch(/url\(["']?data:|@import/);
    for (const name of assets.filter((asset) => asset.endsWith('.js'))) expect(textOf(name)).not.toMatch(/\beval\(|new Function\(/);
  });
});
