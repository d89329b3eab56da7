/**
 * The build step that turns `locales/LANGUAGE/SECTION.json` into the module `virtual:texts`. A new folder is a new language.
 *
 * Missing texts are filled in from English here, so the pages need no fallback. All built files share one hash, so that a page can
 * work out their names: a table of them would cost every visitor more than a kilobyte.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin } from 'vite';

const MODULE = 'virtual:texts';
const ENGLISH = 'en';

interface Texts {
  [key: string]: string | Texts;
}

/** Translators' tools leave out an untranslated text, or leave it empty. */
function completed(english: Texts, own: string | Texts | undefined): Texts {
  const translated = (key: string): string | Texts | undefined => (typeof own === 'object' ? own[key] : undefined);
  const complete = (key: string, text: string | Texts): string | Texts =>
    typeof text === 'string' ? translated(key) || text : completed(text, translated(key));
  return Object.fromEntries(Object.entries(english).map(([key, text]) => [key, complete(key, text)]));
}

const nameOf = (section: string, language: string): string => (section === 'base' ? language : `${section}.${language}`);

interface Catalogues {
  languages: Record<string, string>;
  /** The code of each module, by its name. `pathOf` says how one imports another. */
  modules: (pathOf: (name: string) => string) => [string, string][];
  /** The code of one module, and the files that it comes from. */
  module: (name: string, pathOf: (name: string) => string) => { code: string; files: string[] } | undefined;
  files: string[];
}

const tagsIn = (folder: string): string[] => [
  ENGLISH,
  ...readdirSync(folder).filter((tag) => tag !== ENGLISH && existsSync(join(folder, tag, 'base.json'))),
];

const readTexts = (file: string): Texts => JSON.parse(readFileSync(file, 'utf8'));

/** Returns each language's tag, and the texts that every page has. */
export function baseCatalogues(folder: string): [string, Texts][] {
  const read = (tag: string): Texts => readTexts(join(folder, tag, 'base.json'));
  return tagsIn(folder).map((tag) => [tag, completed(read(ENGLISH), read(tag))]);
}

export function readCatalogues(folder: string): Catalogues {
  const tags = tagsIn(folder);
  const sections = readdirSync(join(folder, ENGLISH)).map((file) => basename(file, '.json'));
  const fileOf = (section: string, tag: string): string => join(folder, tag, `${section}.json`);
  const read = (section: string, tag: string): Texts => readTexts(fileOf(section, tag));
  const pairs = tags.flatMap((tag) => sections.map((section): [string, string] => [section, tag]));
  const codeOf = (section: string, tag: string, pathOf: (name: string) => string): string =>
    existsSync(fileOf(section, tag))
      ? `export default ${JSON.stringify(completed(read(section, ENGLISH), read(section, tag)))}`
      : `export{default}from"${pathOf(nameOf(section, ENGLISH))}"`;
  return {
    languages: Object.fromEntries(tags.map((tag) => [tag, String((read('base', tag).language as Texts | undefined)?.name || tag)])),
    modules: (pathOf) => pairs.map(([section, tag]) => [nameOf(section, tag), codeOf(section, tag, pathOf)]),
    module(name, pathOf) {
      const pair = pairs.find(([section, tag]) => nameOf(section, tag) === name);
      if (pair === undefined) return undefined;
      const [section, tag] = pair;
      const files = [fileOf(section, ENGLISH), fileOf(section, tag)].filter((file) => existsSync(file));
      return { code: codeOf(section, tag, pathOf), files };
    },
    files: pairs.map(([section, tag]) => fileOf(section, tag)).filter((file) => existsSync(file)),
  };
}

export function texts(folder: string): Plugin {
  let isBuild = false;
  const served = (name: string): string => `${MODULE}/${name}.js`;
  return {
    name: 'texts',
    configResolved({ command }) {
      isBuild = command === 'build';
    },
    resolveId: { filter: { id: /^virtual:texts/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:texts/ },
      handler(id) {
        const { languages, module, modules, files } = readCatalogues(folder);
        if (id !== `\0${MODULE}`) {
          // Tests load dozens of these, and Vite resolves every watched file again for each.
          const found = module(basename(id, '.js'), served);
          for (const file of found?.files ?? []) this.addWatchFile(file);
          return found?.code;
        }
        for (const file of files) this.addWatchFile(file);
        const all = modules(served);
        const head = `export const LANGUAGES = ${JSON.stringify(languages)};`;
        if (!isBuild) {
          const table = all.map(([name]) => `'${name}': () => import('${served(name)}')`);
          return `${head} const table = { ${table.join()} }; export const load = (name) => table[name]();`;
        }
        const hash = createHash('sha256').update(all.join()).digest('hex').slice(0, 8);
        for (const [name, source] of modules((other) => `./${other}-${hash}.js`)) {
          this.emitFile({ type: 'asset', fileName: `assets/${name}-${hash}.js`, source });
        }
        return `${head} export const load = (name) => import(/* @vite-ignore */ './' + name + '-${hash}.js');`;
      },
    },
  };
}
