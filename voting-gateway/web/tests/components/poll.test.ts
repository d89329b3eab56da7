// A quick vote on one screen.
import { beforeEach, expect, it } from 'vitest';
import {
  allByLabel,
  allByRole,
  arrivesAt,
  draftId,
  eventually,
  field,
  fill,
  find,
  intercept,
  press,
  sees,
  signIn,
  stored,
  tick,
  toStep,
  user,
  visit,
} from './kit';

beforeEach(() => signIn('admin'));

async function ask(question: string, answers: [string, string], voters: string): Promise<void> {
  await visit('/app/admin/poll');
  await fill('Question', question);
  await fill('Answer 1', answers[0]);
  await fill('Answer 2', answers[1]);
  // Other tests may have left a member list.
  const hasMembers = allByRole('radio', /^Other people/).length > 0;
  if (hasMembers) await tick(/^Other people/);
  await fill(hasMembers ? 'Voters' : 'Who votes?', voters);
}

it('says who gets an email, and then shows only the other links', async () => {
  await ask('Lunch or dinner?', ['Lunch', 'Dinner'], 'Ann\nben@example.org');
  await sees(/^1 voter gets their link by email/);
  await sees(/the result gives away how they voted/);
  await press('Start');
  await arrivesAt(/\/links$/);
  expect((await field('Ann')).value).toMatch(/\/vote\/\w+#/);
  expect(allByLabel('ben@example.org')).toEqual([]);
  await find('button', 'Close voting');

  await visit(location.pathname.replace(/\/links$/, ''));
  expect((await find('link', 'Pass on the links yourself')).getAttribute('href')).toMatch(/\/links$/);
  await visit(`${location.pathname}/voters`);
  expect((await find('link', 'Links')).getAttribute('href')).toMatch(/\/links$/);
});

it('leads to a vote that was set up before a step failed, and starts no other', async () => {
  await ask('Tea or coffee?', ['Tea', 'Coffee'], 'Ann\nBen\nCem');
  await sees(/^3 voters/);
  let id = '';
  intercept('POST', '/polls', async (request, send) => {
    id = (await (await send(request)).json()).election_id;
    return Response.json({ code: 'poll_unfinished', detail: 'mailing failed', election_id: id }, { status: 409 });
  });
  await press('Start');
  const link = await find('link', 'Go to the vote');
  expect(link.getAttribute('href')).toBe(`/app/admin/${id}`);
  expect(allByRole('button', 'Start')).toEqual([]);
});

it('warns of revealing weights before the vote starts', async () => {
  await ask('Sell the boat?', ['Yes', 'No'], 'Email,Weight\na@example.org,10\nb@example.org,1\nc@example.org,1');
  await sees(/^These weights may reveal how people vote/);
});

it('repeats the request with the same key if its job is lost', async () => {
  await ask('Red or white?', ['Red', 'White'], 'Ann\nBen\nCem');
  await sees(/^3 voters/);
  const keys: (string | null)[] = [];
  intercept('POST', '/polls', async (request, send) => {
    keys.push(request.headers.get('idempotency-key'));
    return keys.length > 1 ? send(request) : Response.json({ id: '0'.repeat(32), done: 0, of: 0 }, { status: 202 });
  });
  await press('Start');
  await arrivesAt(/\/links$/);
  expect(keys).toEqual([expect.any(String), keys[0]]);
});

it('takes the question, the answers and the voters to the editor', async () => {
  await ask('Shall we buy a boat?', ['Yes', 'No'], 'Ann\nBen\ncem@example.org');
  await press('More settings');
  await eventually(async () => expect((await field('Title')).value).toBe('Shall we buy a boat?'));
  await toStep('Voters');
  const election = await stored(await draftId());
  expect(election).toMatchObject({ timing: 'officer', roll_size: 0 });
  expect(election.contests).toMatchObject([
    { title: 'Shall we buy a boat?', options: [{ name: 'Yes' }, { name: 'No' }], thresholds: { majority: 'simple' } },
  ]);
  await find('button', /3 voters/);
});

it('keeps a choice between answers a poll in the editor', async () => {
  await ask('Where to?', ['Coast', 'Hills'], 'Ann');
  await press('More settings');
  await eventually(async () => expect((await field('Title')).value).toBe('Where to?'));
  await toStep('Dates');
  expect((await stored(await draftId())).contests[0]?.thresholds).toMatchObject({ ties: 'fail', quorum_of: 'weight' });
});

it('says why a list on one line is refused', async () => {
  await ask('Lunch or dinner?', ['Lunch', 'Dinner'], 'Ann, Ben, Cem, Dee');
  await sees(/Write one name on each line/);
});

it('moves on to the next answer with Enter, and starts nothing', async () => {
  await ask('Lunch or dinner?', ['Lunch', 'Dinner'], 'Ann\nBen\nCem');
  await sees(/^3 voters/);
  await user.click(await field('Question'));
  for (const next of ['poll-answer-0', 'poll-answer-1', 'poll-answer-2', 'poll-voters']) {
    await user.keyboard('{Enter}');
    expect(document.activeElement?.id).toBe(next);
  }
  expect(location.pathname).toBe('/app/admin/poll');
});
