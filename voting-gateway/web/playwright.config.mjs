// The browser tests. `tests/browser/harness.mjs` lists the variables that name the programs.
// They are plain JavaScript, so `npm run test:browser` turns off Playwright's compiler with PW_DISABLE_TS_ESM.
import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';

const MINUTE = 60_000;
const JOURNEY = /@journey/;
const isSoak = ['VOTING_SWEEP', 'VOTING_MEETING_MEMBERS', 'TURNOUT'].some((name) => process.env[name]);

export default defineConfig({
  testDir: 'tests/browser',
  outputDir: '../../target/browser-tests',
  projects: [
    { name: 'journeys', grep: JOURNEY },
    { name: 'details', grepInvert: JOURNEY },
  ],
  // A test often waits for a page's timers, so one worker for each processor would leave them idle.
  workers: Math.min(availableParallelism() + 1, 8),
  timeout: (isSoak ? 20 : 4) * MINUTE,
  // The second attempt only records a trace, which is too costly for every run. The run fails even if that attempt passes.
  retries: 1,
  failOnFlakyTests: true,
  forbidOnly: Boolean(process.env.CI),
  reporter: 'list',
  expect: { timeout: 30_000 },
  use: { actionTimeout: 30_000, navigationTimeout: 30_000, trace: 'on-first-retry' },
});
