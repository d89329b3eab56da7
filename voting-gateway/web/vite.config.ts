import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import logical from 'postcss-logical';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { firstPages } from './src/build/firstPages.ts';
import { helpersInEntry } from './src/build/helpersInEntry.ts';
import { texts } from './src/i18n/plugin.ts';

/** The gateway behind the development server. */
const gateway = process.env.VOTING_URL ?? 'http://localhost:8100';

/** The name of the chunk that renders pages. */
const APPLICATION = 'application';
/** The name of the chunk that takes a voter from a link to the ballot. */
const BALLOT = 'ballot';

const LOCALES = fileURLToPath(new URL('../locales', import.meta.url));

const ALWAYS_LOADED = new RegExp(`/(${APPLICATION}|index|rolldown-runtime)-[\\w-]{8}\\.js$`);

/** What only a link that fails needs. It can spare a round trip, whereas every voter would load the list of its files. */
const FOR_FAILED_LINKS = /\/(DeadLink|LostCode|Refused|ResendLink)-[\w-]{8}\.js$/;

const openapi = JSON.parse(readFileSync(new URL('../openapi.json', import.meta.url), 'utf8')) as { paths: object };

/** The oldest browsers that can vote, named as in MDN's compatibility data. `tests/unit/compat/` checks the build against them. */
const oldest = JSON.parse(readFileSync(new URL('src/compat/browsers.json', import.meta.url), 'utf8')) as Record<string, number>;

/** The path prefixes that the development server forwards to the gateway. */
const API = ['/board', '/genesis', '/manual', '/style.css', '/openapi.json', '/version', ...Object.keys(openapi.paths).map((path) => `/${path.split('/')[1]}`)];

/** Firefox before 114 and Safari before 15 run no modules as workers. Only the development server needs them. */
const classicWorkers: Plugin = {
  name: 'classic-workers',
  apply: 'build',
  enforce: 'pre',
  transform: { filter: { code: 'new Worker(' }, handler: (code) => ({ code: code.replace(/(new Worker\(.*), \{ type: 'module' \}/g, '$1'), map: null }) },
};

/** A classic worker is one file. Modules that it imports on demand would be wrapped in it, which keeps their unused code alive. */
const eagerImports: Plugin = {
  name: 'eager-imports',
  transform: {
    filter: { id: /\/sdk\/src\//, code: 'await import(' },
    handler(code) {
      let imports = '';
      const rest = code.replace(/const (\{.+?\}) = await import\((.+?)\);/g, (_, names: string, path: string) => {
        imports += `\nimport ${names.replaceAll(':', ' as')} from ${path};`;
        return '';
      });
      return { code: rest + imports, map: null };
    },
  },
};

/**
 * A module goes into one chunk with every export that any page uses, so a ballot would load the count methods' descriptions, settings
 * and statutes. The organiser's and the counter's forms get a copy of the generated tables, and each copy keeps only what is read of it.
 */
const tablesOfForms: Plugin = {
  name: 'tables-of-forms',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /\/api\/counting$/ },
    handler: (id, importer = '') => (/\/src\/pages\/(admin|count)\//.test(importer) ? `${id}.ts?forms` : null),
  },
};

/**
 * Each module gets a copy of the generated limits, and of a few tiny modules. Each would otherwise be a chunk, which costs every visitor a
 * line in the table of routes. With copies of `absent` and `code`, a ballot does not load the parts that only later pages use.
 */
const copiesOfLimits: Plugin = {
  name: 'copies-of-limits',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /\/(api\/limits|ballot\/(absent|code)|explainsLoss|roles|services\/ownRules|ui\/BallotCode|withQuestions|LeftOutOfCount)$/ },
    async handler(id, importer = '') {
      const found = await this.resolve(id, importer);
      return found && `${found.id}?${importer.replace(/^.*\/src\/|\W/g, '')}`;
    },
  },
};

/**
 * The chunk `casting` gets its own copy of modules that other pages use too. Those pages would otherwise load all of it, and it would
 * hold the exports that only they need. Only a module without state may be listed.
 */
const copiesForCasting: Plugin = {
  name: 'copies-for-casting',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /(^uqr|^@noble\/.+|\/(_md|_u64|curve|edwards|modular|utils)\.js|\/(bar|enums|question|text)\.js|^\.\/(cancelled|partner)|\/(Operators|QrCode|saveReceipt))$/ },
    async handler(id, importer = '') {
      if (!/\/src\/(ballot\/(definition|genesis|statutes|strict)\.|bylaws\/codec\.|pages\/(Receipt\.|check\/Stub\.|meeting\/phone\/(Attendance|Receipts)\.))|\?casting$/.test(importer)) return null;
      const found = await this.resolve(id, importer);
      return found && `${found.id}?casting`;
    },
  },
};

/** Shortens that chunk's copy of the curve, which every voter loads before their ballot is signed. */
const leanCurve: Plugin = {
  name: 'lean-curve',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: /\/@noble\/.+\?casting$/ },
    handler(code) {
      // Only Ristretto's classes have static fields at this depth. Rewritten for older browsers, those would keep the unused classes alive.
      const withoutRistretto = code.replace(/^ {4}static \w+(;| =[^;]+;)/gm, '');
      // The library still throws. Its messages are for programmers, and the checks of keys and signatures discard them.
      return { code: withoutRistretto.replace(/(throw new \w*Error)\([^;]*\);$/gm, '$1();'), map: null };
    },
  },
};

/** Every visitor loads the parser of texts. Its checks of its own state still throw, but without their words. */
const leanParser: Plugin = {
  name: 'lean-parser',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: /\/@formatjs\/icu-messageformat-parser\/index\.js$/ },
    handler: (code) => ({ code: code.replace(/throw Error\(.*\);$/gm, 'throw Error();'), map: null }),
  },
};

/** Plain assignments are shorter than the helpers that would imitate class fields exactly. */
const transform = { assumptions: { setPublicClassFields: true } };

/** The tests that make or check many proofs and signatures. They take longer than all other unit tests together. */
const PROOF_TESTS = ['sdk/src/{audit,sealing}/**/*.test.ts', 'sdk/src/ballot/{epochs,receipt.vectors}.test.ts', 'src/pages/trustee/tasks.test.ts'];

export default defineConfig({
  plugins: [react(), texts(LOCALES), helpersInEntry, firstPages(LOCALES, { application: APPLICATION, ballot: BALLOT }), classicWorkers, tablesOfForms, copiesOfLimits, copiesForCasting, leanCurve, leanParser],
  // Safari 14.0 lacks logical shorthands, and Vite cannot rewrite those that hold a variable. Every language here runs left to right.
  css: { postcss: { plugins: [logical()] } },
  // Relative URLs work below any base path. The gateway rewrites those in index.html.
  base: './',
  resolve: {
    alias: {
      // The application is built from the sources of the package, which therefore needs no build of its own first.
      'voting-sdk': fileURLToPath(new URL('sdk/src', import.meta.url)),
      '@formatjs/icu-skeleton-parser': fileURLToPath(new URL('src/i18n/noSkeletons.ts', import.meta.url)),
    },
  },
  build: {
    // The oldest browsers know this edition. Naming them would spell out every `?.`, for a fault that `tests/unit/compat/` rules out.
    target: 'es2020',
    cssTarget: [`chrome${oldest.chrome}`, `edge${oldest.edge}`, `firefox${oldest.firefox}`, `safari${oldest.safari}`, `ios${oldest.safari_ios}`],
    // The content security policy allows no data: addresses.
    assetsInlineLimit: 0,
    // Each chunk lists the files that its lazy imports need. Those that index.html loads would only lengthen the lists.
    modulePreload: {
      polyfill: false,
      resolveDependencies(name, files, { hostType }) {
        if (hostType === 'html') return files;
        return FOR_FAILED_LINKS.test(name) ? [] : files.filter((file) => !ALWAYS_LOADED.test(file));
      },
    },
    reportCompressedSize: false,
    rolldownOptions: {
      transform,
      // The SDK imports the curve on demand, for its users' sake. Here it shares a chunk with its importers on purpose.
      checks: { ineffectiveDynamicImport: false },
      output: {
        // Browsers fetch six files at a time, and each batch costs a round trip, so group the code into few chunks.
        codeSplitting: {
          groups: [
            { name: 'begin', tags: ['$initial'], priority: 3 },
            { name: APPLICATION, test: /\/src\/(app\/start|api\/(dates|elections)|ui\/(?!BallotCode|Bars|Steps|Table)|services\/(elections|live|network|receipts)|pages\/elections\/(Grouped|PhaseChip|Turnout))|\/useQuery\.js/, priority: 2 },
            { name: BALLOT, test: /\/src\/(app\/electionUpdates|pages\/elections\/(?!Start|Facts|FrozenRoll|RollExtensions|WithdrawnOptions|roles)|ballot\/(key(?!Proof)|chains|code(?!\.ts\?)|hash|pending)|pages\/(Enter|vote\/Vote)\.|services\/(gateway|wallet)|vote\/(casting|wallet))/, priority: 1 },
            // Everything from verifying the election to showing the receipt. It loads beside the election's proof.
            { name: 'casting', test: /\/src\/(ballot\/(definition|receipt|strict)|vote\/open|pages\/(Receipt|vote\/(CastProgress|OwnFate)))\./ },
            // Each chunk costs every visitor a line in the table of routes, and these are tiny and mostly needed together.
            { name: 'facts', test: /\/src\/pages\/(elections\/(FrozenRoll|RollExtensions|WithdrawnOptions)|paper\/index|sealed\/(index|sealing\.ts))|\/src\/(services\/(results|secrecy)|app\/phaseUpdates)\.ts/ },
            { name: 'files', test: /\/src\/pages\/files\/(index|LinkedText|links)\.tsx?$/ },
            { name: 'mistakes', test: /\/src\/pages\/(cancelled\/index|mistakes\/words)\.tsx?$/ },
            { name: 'outcome', test: /\/src\/(i18n\/inLanguage|pages\/(result\/(outcome|hands)|meeting\/(business|Declared|titles|outcome)))\.tsx?$/ },
            { name: 'lists', test: /\/src\/pages\/admin\/(PagedTable|list\/upload)|\/src\/api\/repeatable\.ts/ },
          ],
        },
      },
    },
  },
  worker: { format: 'iife', plugins: () => [eagerImports], rolldownOptions: { transform, output: { strict: true, comments: false } } },
  server: {
    fs: { allow: ['.', LOCALES] },
    proxy: {
      ...Object.fromEntries(API.map((path) => [path, { target: gateway }])),
      '/ws': { target: gateway, ws: true },
    },
  },
  test: {
    // Generous, so that only a hang fails on a busy machine.
    testTimeout: 120_000,
    // The tests are CPU-bound.
    maxWorkers: '100%',
    projects: [
      // Each file still has its own window and modules, but a worker loads happy-dom only once.
      { extends: true, test: { name: 'application', pool: 'vmThreads', environment: 'happy-dom', include: ['src/**/*.test.{ts,tsx}', 'tests/unit/**/*.test.ts'], exclude: PROOF_TESTS } },
      { extends: true, test: { name: 'sdk', environment: 'node', include: ['sdk/src/**/*.test.ts'], exclude: PROOF_TESTS } },
      // These replace no globals, so they can share the curve's tables and its compiled code.
      { extends: true, test: { name: 'proofs', environment: 'node', include: PROOF_TESTS, isolate: false } },
      {
        extends: true,
        oxc: { jsx: { development: false } },
        test: {
          name: 'components',
          environment: 'happy-dom',
          include: ['tests/components/*.test.{ts,tsx}'],
          globalSetup: 'tests/components/kit/server.ts',
          setupFiles: 'tests/components/kit/setup.ts',
          // The React that is shipped, which also renders faster.
          env: { NODE_ENV: 'production', TZ: 'Europe/Berlin' },
          hookTimeout: 120_000,
          // One process loads the application once, and its tests take turns at the gateway.
          isolate: false,
          maxWorkers: 1,
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});
