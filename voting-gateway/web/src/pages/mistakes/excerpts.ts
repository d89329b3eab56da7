import type { Correction } from 'voting-sdk/api/elections';

/** Returns the words around the changes, before and after, each on one line. */
export function excerptsOf({ changes }: Pick<Correction, 'changes'>): { before: string; after: string } {
  const without = (left: string): string =>
    changes
      .map(({ change, text }) => (change === left ? '' : text))
      .join('')
      .replace(/\s+/g, ' ')
      .trim();
  return { before: without('added'), after: without('removed') };
}
