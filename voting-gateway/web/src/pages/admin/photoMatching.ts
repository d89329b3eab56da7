/** Decides whose photo a file is: by the words of its name, or else by its place in the order of file names. */

export interface Match {
  /** The candidate's place in the list, or null if the photo is left over. */
  owner: number | null;
  isByName: boolean;
}

interface Candidate {
  name: string;
  hasPhoto: boolean;
}

/** Letters that lose no accent when they are decomposed, as file names spell them. */
const PLAIN: Record<string, string> = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i' };
const SPELT_OUT: Record<string, string> = { ä: 'ae', ö: 'oe', ü: 'ue', ø: 'oe', å: 'aa' };

const respelt = (word: string, letters: Record<string, string>): string =>
  [...word].map((letter) => letters[letter] ?? letter).join('');
const plain = (word: string): string => respelt(word, PLAIN).normalize('NFD').replace(/\p{M}/gu, '');

function wordsOf(text: string): string[] {
  const apart = text.normalize('NFC').replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2');
  return apart.toLowerCase().match(/[\p{L}\p{M}]+/gu) ?? [];
}

/** Counts the words of a name that a file's name has. Initials count only beside another word. */
function likeness(file: string, name: string): number {
  const inFile = wordsOf(file.replace(/\.\w{2,5}$/, '')).map(plain);
  const spellings = [wordsOf(name).map(plain), wordsOf(name).map((word) => plain(respelt(word, SPELT_OUT)))];
  const scores = spellings.map((words) => {
    if (words.length > 1 && [words, [...words].reverse()].some((order) => inFile.includes(order.join('')))) return words.length;
    const whole = words.filter((word) => word.length > 1 && inFile.includes(word));
    const initials = words.filter((word) => !whole.includes(word) && inFile.includes(word.slice(0, 1)));
    return whole.length > 0 ? whole.length + initials.length / 2 : 0;
  });
  return Math.max(...scores);
}

/** Sorts files as a file manager does, with IMG_9 before IMG_10. Browsers hand them over in any order. */
export const inNameOrder = <T extends { name: string }>(files: readonly T[]): T[] =>
  [...files].sort((one, other) => one.name.localeCompare(other.name, undefined, { numeric: true }));

/** Gives each candidate at most one file. Only a file that names a candidate replaces a photo that they have. */
export function matchPhotos(files: readonly string[], candidates: readonly Candidate[]): Match[] {
  const claims = files.map((file) => {
    const scores = candidates.map(({ name }) => likeness(file, name));
    const best = Math.max(0, ...scores);
    return { best, named: [...scores.keys()].filter((place) => best > 0 && scores[place] === best), owner: null as number | null };
  });
  const isFree = (place: number): boolean => claims.every(({ owner }) => owner !== place);
  // The clearest go first, so that "lee.jpg" finds Ben Lee once "ann-lee.jpg" has found Ann.
  for (const claim of [...claims].sort((one, other) => other.best - one.best || one.named.length - other.named.length)) {
    const [only, ...others] = claim.named.filter(isFree);
    if (only !== undefined && others.length === 0) claim.owner = only;
  }
  const byName = claims.map(({ owner }) => owner !== null);
  // A file that names somebody never goes to anybody else.
  const open = claims.filter(({ owner }) => owner === null);
  for (const claim of [...open.filter(({ best }) => best > 0), ...open.filter(({ best }) => best === 0)]) {
    const possible = claim.best > 0 ? claim.named : [...candidates.keys()];
    claim.owner = possible.find((place) => isFree(place) && !candidates[place]?.hasPhoto) ?? null;
  }
  return claims.map(({ owner }, at) => ({ owner, isByName: byName[at] ?? false }));
}
