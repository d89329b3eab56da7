// What Playwright's runner gives to the tests. Each worker has one browser and one demonstration, for file after file.
import { test as base } from '@playwright/test';
import { LAUNCH_OPTIONS, startApp } from './harness.mjs';
import { reportStalls } from './stalls.mjs';
import { takeTurnsFor } from './sweep.mjs';

/** Puts a test into the project `journeys`. Tests that build on each other must all have it, or none. */
export const JOURNEY = { tag: '@journey' };

// biome-ignore-start lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
export const test = base.extend({
  launchOptions: [LAUNCH_OPTIONS, { scope: 'worker' }],

  /**
   * The shared `voting dev`, for tests that make their own elections. A file calls `startApp` instead if it votes in the sample
   * elections, changes the organisation, its members or the sample accounts, or depends on all that a list or the outbox holds.
   */
  demo: [
    async ({}, use) => {
      const { stop, ...demo } = await startApp();
      await use(demo);
      await stop();
    },
    { scope: 'worker' },
  ],

  /** Takes functions to call when the test has ended, also by a failure. */
  defer: async ({}, use) => {
    const deferred = [];
    await use((cleanUp) => deferred.unshift(cleanUp));
    for (const cleanUp of deferred) await cleanUp();
  },

  stalls: [
    async ({ browser }, use, info) => {
      await use();
      if (info.errors.length > 0) await reportStalls(browser, info);
    },
    { auto: true },
  ],

  sweep: [({}, use, { file }) => use(takeTurnsFor(file)), { auto: true }],
});
// biome-ignore-end lint/correctness/noEmptyPattern: the fixtures end here.

/** A hook for the end of a file. Its windows would otherwise stay open beside those of the next. */
export async function closeWindows({ browser }) {
  await Promise.all(browser.contexts().map((context) => context.close()));
}
