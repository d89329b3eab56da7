// Filling a roll from a file, or from the member list.
import { beforeEach, describe, expect, it, vi } from 'vitest';
import {
  all,
  allByRole,
  answer,
  api,
  draft,
  fill,
  find,
  follow,
  heading,
  intercept,
  press,
  sees,
  signIn,
  toggle,
  upload,
  visit,
} from './kit';

beforeEach(() => signIn('admin'));

const openRoll = async (title: string) => visit(`/app/admin/${await draft(title)}/edit?step=voters`);

it('takes ten thousand voters', async () => {
  await openRoll('Ten thousand');
  const rows = Array.from({ length: 10_000 }, (_, place) => `voter${place}@example.com,Voter ${place}`);
  await upload(/^Or open a file/, 'voters.csv', `email,name\n${rows.join('\n')}\n`);
  await press('Add 10,000 voters');
  await sees('Voters 1 to 200 of 10,000');
  await press('Next page');
  await sees('Voters 201 to 400 of 10,000');
  await press('Previous page');
  await sees('Voters 1 to 200 of 10,000');
});

it('a clean list shows nothing to decide, and a long one shows its problem first', async () => {
  const preview = () => find('region', 'Preview of the list');
  await openRoll('Union');
  await fill('A list of voters', 'Email,Name\nann@example.org,Ann Lee');
  await sees('1 voter will be added.');
  expect(all('.notice, button, input', await preview())).toHaveLength(0);

  const rows = Array.from({ length: 50_000 }, (_, at) => `voter${at}${at === 43_210 ? '.' : '@'}example.org`);
  await upload(/^Or open a file/, 'union.csv', `Email\n${rows.join('\n')}\n`);
  await press('Skip: Line 43212');
  await find('button', 'Add 49,999 voters');
  await toggle('Filter, correct or skip rows');
  await sees('Rows 1 to 20 of 50,000');
  await press('Next page', await preview());
  await sees('Rows 21 to 40 of 50,000');
});

it('a club without a member list sees only an offer', async () => {
  await openRoll('Plain');
  await sees('Take voters from an earlier election');
  expect(allByRole('button', /Put them on the roll/)).toHaveLength(0);
  await toggle('Take voters from an earlier election');
  await follow(/Keep a member list/);
  await heading('Members');
});

describe('with a member list', () => {
  beforeEach(async () => {
    await api('POST', '/members', 'Member no,Name\n1,Ann Lee\n2,Ben Ott\n4,Dan Roe\n5,Eve Poe\n');
    return () => api('DELETE', '/members');
  });

  it('a page follows a request that becomes a job', async () => {
    // With no time to wait, the gateway makes a job of any list.
    intercept('POST', /\/roll\/fill$/, (request, send) => {
      request.headers.set('prefer', 'respond-async, wait=0');
      return send(request);
    });
    await openRoll('Everybody');
    const askForJob = vi.fn((request: Request, send: typeof fetch) => send(request));
    intercept('GET', /\/jobs\//, askForJob);
    await press('Put them on the roll');
    await sees('The roll now has 4 voters.');
    expect(askForJob).toHaveBeenCalled();
  });

  it('the list can be deleted', async () => {
    await visit('/app/members');
    await toggle('More');
    await press('Delete the list');
    await answer('Delete');
    await find('heading', 'Import the member list');
    expect(await api('GET', '/members/summary')).toMatchObject({ total: 0 });
  });
});
