/**
 * The build step that lets the first response name everything that the first page needs. Each file that another file has to name
 * costs a round trip.
 *
 * `index.html` names the application. `vote.LANGUAGE.html`, which the gateway serves for voting links, also names the ballot's
 * chunk and holds the texts, as data that no browser runs.
 */
import type { Plugin, Rolldown } from 'vite';
import { baseCatalogues } from '../i18n/plugin.ts';

const ENTRY = '<script type="module"';

/** Adds tags to the end of a page's head. */
const withTags = (page: string, ...tags: string[]): string =>
  page.replace('</head>', (end) => `  ${tags.join('\n    ')}\n  ${end}`);

/** Adds a chunk and its imports to a page, as far as it does not name them yet. */
function withChunk(page: string, bundle: Rolldown.OutputBundle, name: string): string {
  const files = Object.values(bundle).flatMap((file) =>
    file.type === 'chunk' && file.name === name ? [file.fileName, ...file.imports] : [],
  );
  return withTags(
    page,
    ...files
      .filter((file) => file in bundle && !page.includes(file))
      .map((file) => `<link rel="modulepreload" crossorigin href="./${file}">`),
  );
}

/** No text can end the element, because none keeps its `<`. */
const dataOf = (language: string, texts: object): string =>
  `<script type="application/json" id="texts-${language}">${JSON.stringify(texts).replaceAll('<', '\\u003c')}</script>`;

export const firstPages = (locales: string, chunks: { application: string; ballot: string }): Plugin => ({
  name: 'first-pages',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const index = bundle['index.html'];
      if (index?.type !== 'asset') return this.error('index.html was not built');
      // The entry script sets the chosen theme, so the first paint waits for it.
      index.source = withChunk(String(index.source).replace(ENTRY, `${ENTRY} blocking="render"`), bundle, chunks.application);
      const page = withChunk(index.source, bundle, chunks.ballot);
      for (const [language, texts] of baseCatalogues(locales)) {
        this.emitFile({ type: 'asset', fileName: `vote.${language}.html`, source: withTags(page, dataOf(language, texts)) });
      }
    },
  },
});
