// The browser tests. `tests/browser/harness.mjs` lists the variables that name the programs.
// They are plain JavaScript, so `npm run test:browser` turns off Playwright's compiler with PW_DISABLE_TS_ESM.
import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';

const MINUTE = 60_000;
const JOURNEY = /@journey/;
/** The less central files. `--project=details` leaves them out; `make test-long` runs both kinds. */
const LONG_FILES = `
  account admin appearance chains copy count credentials drafts editor explained files gateways invitations languages large late
  lists live loading mail mailSetup meeting-chair meeting-counting meeting-evening meeting-groups meeting-phone meeting-restored
  meeting-screen members membersOnly mixing network nominations older organisation pages partner path people progress providers
  questions restored sealed simulated statutes tasks trusteeMail webkit
`
  .trim()
  .split(/\s+/)
  .map((name) => `**/${name}.test.mjs`);
const isSoak = ['VOTING_SWEEP', 'VOTING_MEETING_MEMBERS', 'TURNOUT'].some((name) => process.env[name]);

export default defineConfig({
  testDir: 'tests/browser',
  outputDir: '../../target/browser-tests',
  projects: [
    { name: 'journeys', grep: JOURNEY },
    { name: 'details', grepInvert: JOURNEY, testIgnore: LONG_FILES },
    { name: 'long', grepInvert: JOURNEY, testMatch: LONG_FILES },
  ],
  // A test often waits for a page's timers, so one worker for each processor would leave them idle.
  workers: Math.min(availableParallelism() + 1, 8),
  timeout: (isSoak ? 20 : 4) * MINUTE,
  // The second attempt only records a trace, which is too costly for every run. The run fails even if that attempt passes.
  retries: 1,
  failOnFlakyTests: true,
  forbidOnly: Boolean(process.env.CI),
  reporter: 'list',
  use: { actionTimeout: 30_000, navigationTimeout: 30_000, trace: 'on-first-retry' },
});
