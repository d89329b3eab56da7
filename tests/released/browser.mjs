// A browser whose storage can be written down, for the scripts that record a release.
import { createRequire } from 'node:module';

const { chromium } = createRequire(new URL('../../voting-gateway/web/', import.meta.url))('playwright-core');

export async function openBrowser(url, secondsAgo) {
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell' });
  const page = await browser.newPage({ baseURL: url, locale: 'en-GB' });
  await page.clock.setSystemTime(Date.now() - 1000 * secondsAgo);
  // Keys could not be written down otherwise. The test locks them again.
  await page.addInitScript(() => {
    const generate = crypto.subtle.generateKey.bind(crypto.subtle);
    crypto.subtle.generateKey = (algorithm, _, usages) => generate(algorithm, true, usages);
  });
  return { browser, page };
}

export const storedBy = (page) =>
  page.evaluate(async () => {
    const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const each = async (entries, change) =>
      Object.fromEntries(await Promise.all(entries.map(async ([name, value]) => [name, await change(value)])));
    const plain = async (value) => {
      if (value instanceof CryptoKey) return { $key: await crypto.subtle.exportKey('jwk', value) };
      if (value instanceof Uint8Array) return { $bytes: btoa(String.fromCharCode(...value)) };
      if (Array.isArray(value)) return Promise.all(value.map(plain));
      return value && typeof value === 'object' ? each(Object.entries(value), plain) : value;
    };
    const [{ name, version }] = await indexedDB.databases();
    const database = await done(indexedDB.open(name));
    const stores = {};
    for (const store of database.objectStoreNames) {
      const objects = database.transaction(store).objectStore(store);
      const [keys, values] = await Promise.all([done(objects.getAllKeys()), done(objects.getAll())]);
      stores[store] = await plain(keys.map((key, at) => ({ key, value: values[at] })));
    }
    return { localStorage: { ...localStorage }, database: { name, version, stores } };
  });
