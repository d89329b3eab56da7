/** Removes what ended practices have left in this browser. `public/assets/practice.v1.js` names it after its practice. */

const PRACTICE = /^(\/[^:]*)?\/practice\/[0-9a-f]{32}(?=:)/;

async function databases(): Promise<string[]> {
  const all = 'databases' in indexedDB ? await indexedDB.databases() : [];
  return all.flatMap(({ name }) => name ?? []);
}

async function sweep(): Promise<void> {
  const [keys, names] = [Object.keys(sessionStorage), await databases()];
  for (const base of new Set([...keys, ...names].flatMap((name) => PRACTICE.exec(name)?.[0] ?? []))) {
    if ((await fetch(`${base}/healthz`)).status !== 404) continue;
    for (const key of keys) if (key.startsWith(base)) sessionStorage.removeItem(key);
    for (const name of names) if (name.startsWith(base)) indexedDB.deleteDatabase(name);
  }
}

/** Call it on the real gateway's pages. It never fails: a browser without storage has nothing to remove. */
export const removeLeftovers = (): Promise<void> => sweep().catch(() => undefined);
