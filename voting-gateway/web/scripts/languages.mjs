// Lists the Fluent files of every language for the crate voting-wording. A build script could find them too, but Cargo would then
// watch their folders, and compile the server again whenever a page's text changes.
import { readdirSync, writeFileSync } from 'node:fs';

const LOCALES = new URL('../../locales/', import.meta.url);
const LIST = new URL('../../internal/wording/src/folders.in', import.meta.url);

/**
 * Leaves out hidden files, such as an editor's.
 * @param {URL} folder
 */
const namesIn = (folder) =>
  readdirSync(folder)
    .filter((name) => !name.startsWith('.'))
    .sort();

const lines = ['// Written by `npm run generate` in voting-gateway/web.', '&['];
for (const tag of namesIn(LOCALES)) {
  const files = namesIn(new URL(tag, LOCALES)).filter((name) => name.endsWith('.ftl'));
  if (files.length === 0) continue;
  lines.push(`    ("${tag}", &[`);
  for (const file of files) lines.push(`        ("${file}", include_str!("../locales/${tag}/${file}")),`);
  lines.push('    ]),');
}
writeFileSync(LIST, `${lines.join('\n')}\n]\n`);
