/**
 * The build step that moves the bundler's helpers into the entry script. Beside groups of modules it gives them a file of their own,
 * which would cost every visitor a request for 700 bytes.
 */
import type { Plugin } from 'vite';

/** Keeps the helpers' exported names apart from the entry script's. */
const PREFIX = 'helper_';

export const helpersInEntry: Plugin = {
  name: 'helpers-in-entry',
  generateBundle(_, bundle) {
    const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
    const [entry, helpers] = [chunks.find(({ isEntry }) => isEntry), chunks.find(({ name }) => name === 'rolldown-runtime')];
    if (!entry || !helpers) return;
    const [, body, exported] = /^(.*)export\{(.*)\};\s*$/s.exec(helpers.code) ?? [];
    if (!exported || entry.imports.includes(helpers.fileName)) return this.error('the helpers are not as expected');
    const names = helpers.exports.map((name) => PREFIX + name);
    entry.code += `export const{${names}}=(()=>{${body}return{${exported.replace(/(\w+) as (\w+)/g, `${PREFIX}$2:$1`)}}})();`;

    const [from, to] = [helpers, entry].map(({ fileName }) => `"${fileName.replace('assets', '.')}"`);
    const renamed = (list: string): string =>
      list.replace(/([\w$]+)( as [\w$]+)?/g, (_, name, alias) => PREFIX + name + (alias ?? ` as ${name}`));
    for (const chunk of chunks) {
      chunk.code = chunk.code.replace(
        new RegExp(`import\\{([^}]*)\\}from${from}`),
        (_, list) => `import{${renamed(list)}}from${to}`,
      );
      if (chunk.code.includes(`${from}`)) return this.error(`${chunk.fileName} still names the helpers' file`);
    }
    delete bundle[helpers.fileName];
  },
};
