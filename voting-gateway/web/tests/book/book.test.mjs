// The book that `make book` has built, opened from disk.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { pathToFileURL } from 'node:url';
import { startBrowser, WEB } from '../browser/harness.mjs';

const BOOK = pathToFileURL(join(WEB, '../../target/book/'));
/** mdBook's own pages repeat the others, or are meant for a web server's root. */
const GENERATED = ['print.html', '404.html', 'toc.html'];
const pages = readdirSync(BOOK, { recursive: true })
  .filter((name) => name.endsWith('.html') && !GENERATED.includes(name))
  .map((name) => new URL(name, BOOK));
const textOf = (url) => readFileSync(url, 'utf8');

let browser, page;
const foreign = [];
before(async () => {
  browser = await startBrowser();
  page = await browser.newPage();
  await page.route(/^https?:/, (route) => {
    foreign.push(route.request().url());
    return route.abort();
  });
});
after(() => browser?.close());

describe('the book', () => {
  it('has no broken link', () => {
    const links = pages.flatMap((from) =>
      [...textOf(from).matchAll(/ (?:href|src)="([^"]+)"/g)].map(([, to]) => new URL(to, from)),
    );
    const isThere = (link) =>
      link.href.startsWith(BOOK.href) &&
      existsSync(link) &&
      (!link.hash || textOf(link).includes(` id="${decodeURIComponent(link.hash.slice(1))}"`));
    assert.ok(links.length > pages.length);
    assert.deepEqual(links.filter((link) => link.protocol === 'file:' && !isThere(link)).map(String), []);
  });

  it('draws every diagram, and loads nothing from another host', async () => {
    const illustrated = pages.filter((url) => textOf(url).includes('class="mermaid"'));
    assert.ok(illustrated.length > 0);
    for (const url of illustrated) {
      await page.goto(url.href);
      for (const diagram of await page.locator('.mermaid').all()) await diagram.locator('svg .node').first().waitFor();
    }
    assert.deepEqual(foreign, []);
  });

  it('finds a page by its words', async () => {
    await page.goto(new URL('index.html?search=casting+vote+tied', BOOK).href);
    await page.getByRole('link', { name: /During the meeting » The casting vote/ }).waitFor();
  });
});
