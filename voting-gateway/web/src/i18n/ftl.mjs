// Reads Fluent files. This is JavaScript because `scripts/catalogues.mjs` uses it too, and Node 20 runs no TypeScript.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@fluent/syntax';

/**
 * Leaves out hidden files, such as an editor's.
 * @param {string} folder
 */
export const fluentFiles = (folder) =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.ftl') && !name.startsWith('.'))
    .sort()
    .map((name) => join(folder, name));

/**
 * Returns the messages by id. One that cannot be parsed counts as missing, as it does for mails.
 * @param {string[]} files
 */
export function patternsIn(files) {
  /** @type {Map<string, import('@fluent/syntax').Pattern>} */
  const patterns = new Map();
  for (const file of files) {
    for (const entry of parse(readFileSync(file, 'utf8'), { withSpans: false }).body) {
      if (entry.type === 'Message' && entry.value) patterns.set(entry.id.name, entry.value);
    }
  }
  return patterns;
}
