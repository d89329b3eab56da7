// What Playwright's runner gives to the tests. Each worker has one browser and one demonstration, for file after file.
import assert from 'node:assert/strict';
import { test as base } from '@playwright/test';
import { LAUNCH_OPTIONS, openWindow, startApp } from './harness.mjs';
import { reportStalls } from './stalls.mjs';
import { takeTurnsFor } from './sweep.mjs';

/** Puts a test into the project `journeys`. Tests that build on each other must all have it, or none. */
export const JOURNEY = { tag: '@journey' };

let workersBrowser;
const windowsOfTest = [];
const windowsOfFile = [];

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

  noteBrowser: [
    async ({ browser }, use) => {
      workersBrowser = browser;
      await use();
    },
    { scope: 'worker', auto: true },
  ],

  // It depends on `defer`, so that windows close before their servers stop.
  windows: [
    async ({ browser, defer: _ }, use, info) => {
      await use();
      if (info.errors.length > 0) await reportStalls(browser, info);
      await closeAndCheck(windowsOfTest);
    },
    { auto: true },
  ],

  sweep: [({}, use, { file }) => use(takeTurnsFor(file)), { auto: true }],
});
// biome-ignore-end lint/correctness/noEmptyPattern: the fixtures end here.

async function openAmong(windows, url, options) {
  const window = await openWindow(workersBrowser, url, options);
  windows.push(window);
  return window.page;
}

async function closeAndCheck(windows) {
  const closing = windows.splice(0);
  await Promise.all(closing.map(({ context }) => context.close()));
  const faults = closing.flatMap((window) => window.faults);
  assert.deepEqual(faults, []);
}

/** Opens a window with a fresh profile. It closes with the test, which fails if the page has had an error. */
export const openPage = (url, options) => openAmong(windowsOfTest, url, options);

/** Opens a window that several tests share. `closeWindows` closes it, and fails if the page has had an error. */
export const openSharedPage = (url, options) => openAmong(windowsOfFile, url, options);

/** A hook for the end of a file. Its windows would otherwise stay open beside those of the next. */
export async function closeWindows({ browser }) {
  await Promise.all(browser.contexts().map((context) => context.close()));
  await closeAndCheck(windowsOfFile);
}
