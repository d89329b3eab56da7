// Reads Fluent files, for the application's build and for `scripts/catalogues.mjs`.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Pattern, parse } from '@fluent/syntax';

/** Leaves out hidden files, such as an editor's. */
export const fluentFiles = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.ftl') && !name.startsWith('.'))
    .sort()
    .map((name) => join(folder, name));

/** Returns the messages by id. One that cannot be parsed counts as missing, as it does for mails. */
export function patternsIn(files: string[]): Map<string, Pattern> {
  const patterns = new Map<string, Pattern>();
  for (const file of files) {
    for (const entry of parse(readFileSync(file, 'utf8'), { withSpans: false }).body) {
      if (entry.type === 'Message' && entry.value) patterns.set(entry.id.name, entry.value);
    }
  }
  return patterns;
}
