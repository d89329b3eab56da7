/**
 * The build step that turns `locales/LANGUAGE/SECTION.json` into the module `virtual:texts`. A new folder is a new language.
 *
 * An English text such as `@result-carried` names a Fluent message, which every language then has in that place.
 *
 * Missing texts are filled in from English here, so the pages need no fallback. All built files share one hash, so that a page can
 * work out their names: a table of them would cost every visitor more than a kilobyte.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin } from 'vite';
import { languageName, type Messages, readMessages } from './fluent.ts';
import { fluentFiles } from './ftl.ts';

const MODULE = 'virtual:texts';
const ENGLISH = 'en';

interface Texts {
  [key: string]: string | Texts;
}

/** Returns the id of the Fluent message that an English text names, if it names one. */
export const messageIdIn = (text: string): string | undefined => /^@([\w-]+)$/.exec(text)?.[1];

const hasOnlyMessages = (texts: Texts): boolean =>
  Object.values(texts).every((text) => (typeof text === 'string' ? messageIdIn(text) : hasOnlyMessages(text)));

function completed(english: Texts, own: string | Texts | undefined, messages: Messages): Texts {
  const texts: Texts = {};
  for (const [key, text] of Object.entries(english)) {
    const translated = typeof own === 'object' ? own[key] : undefined;
    texts[key] = typeof text === 'string' ? completedText(text, translated, messages) : completed(text, translated, messages);
  }
  return texts;
}

/** Translators' tools leave out an untranslated text, or leave it empty. */
function completedText(english: string, translated: string | Texts | undefined, messages: Messages): string | Texts {
  const id = messageIdIn(english);
  if (id === undefined) return translated || english;
  if (translated && translated !== english) throw new Error(`translate ${id} in its Fluent file, and delete "${translated}"`);
  const message = messages(id);
  if (message === undefined) throw new Error(`no Fluent file has ${id}`);
  return message;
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

/** Returns a function that gives a section's complete texts in a language. It parses each language's Fluent files at most once. */
function textsIn(folder: string): (section: string, tag: string) => Texts {
  const parsed = new Map<string, Messages>();
  const messagesOf = (tag: string): Messages => {
    const messages = parsed.get(tag) ?? readMessages(join(folder, tag));
    parsed.set(tag, messages);
    return messages;
  };
  return (section, tag) => {
    const file = join(folder, tag, `${section}.json`);
    const own = existsSync(file) ? readTexts(file) : undefined;
    const english = readTexts(join(folder, ENGLISH, `${section}.json`));
    return completed(english, own, (id) => messagesOf(tag)(id) ?? messagesOf(ENGLISH)(id));
  };
}

/** Returns each language's tag, and the texts that every page has. */
export function baseCatalogues(folder: string): [string, Texts][] {
  const textsOf = textsIn(folder);
  return tagsIn(folder).map((tag) => [tag, textsOf('base', tag)]);
}

export function readCatalogues(folder: string): Catalogues {
  const tags = tagsIn(folder);
  const sections = readdirSync(join(folder, ENGLISH))
    .filter((file) => file.endsWith('.json'))
    .map((file) => basename(file, '.json'));
  const fileOf = (section: string, tag: string): string => join(folder, tag, `${section}.json`);
  const read = (section: string, tag: string): Texts => readTexts(fileOf(section, tag));
  const textsOf = textsIn(folder);
  const pairs = tags.flatMap((tag) => sections.map((section): [string, string] => [section, tag]));
  // A section that nobody has begun to translate stays English throughout.
  const codeOf = (section: string, tag: string, pathOf: (name: string) => string): string =>
    existsSync(fileOf(section, tag)) || hasOnlyMessages(read(section, ENGLISH))
      ? `export default ${JSON.stringify(textsOf(section, tag))}`
      : `export{default}from"${pathOf(nameOf(section, ENGLISH))}"`;
  const fluentFilesOf = (tag: string): string[] => fluentFiles(join(folder, tag));
  return {
    languages: Object.fromEntries(tags.map((tag) => [tag, languageName(join(folder, tag)) ?? tag])),
    modules: (pathOf) => pairs.map(([section, tag]) => [nameOf(section, tag), codeOf(section, tag, pathOf)]),
    module(name, pathOf) {
      const pair = pairs.find(([section, tag]) => nameOf(section, tag) === name);
      if (pair === undefined) return undefined;
      const [section, tag] = pair;
      const files = [fileOf(section, ENGLISH), fileOf(section, tag)].filter((file) => existsSync(file));
      return { code: codeOf(section, tag, pathOf), files: [...files, ...fluentFilesOf(tag)] };
    },
    files: [
      ...pairs.map(([section, tag]) => fileOf(section, tag)).filter((file) => existsSync(file)),
      ...tags.flatMap(fluentFilesOf),
    ],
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
