// What the chair does besides calling votes, and what the projector shows of it.
import { expect, it } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import { sectionOf } from '../../src/i18n/catalogues';
import {
  all,
  allByRole,
  allByText,
  answer,
  api,
  dialogCloses,
  draftMeeting,
  eventually,
  field,
  fill,
  find,
  gone,
  options,
  press,
  sees,
  shownText,
  signIn,
  switchLanguage,
  textOf,
  tick,
  toggle,
  untick,
  visit,
  voting,
} from './kit';

const de = await sectionOf('chair', 'de');

const MEMBERS = [0, 1, 2, 3].map((member) => `rower${member}@example.org`);
const FEE = { title: 'Fees', motion: true, text: 'The fee is 60 euros a year.' };

/** Announces a meeting of four. A text on its agenda is a topic, and anything else the question of a vote by name. */
async function announced(agenda: (string | object)[], rules: object = {}) {
  const roll = MEMBERS.map((email) => ({ email }));
  const { id, post } = await draftMeeting({ title: 'Rowers', ...rules }, roll);
  const items: string[] = [];
  for (const item of agenda) {
    const added =
      typeof item === 'string'
        ? post('/topics', { title: item })
        : post('/votes', { contests: [item], secret: false, when: 'later' });
    items.push((await added).id);
  }
  await post('/announce');
  await signIn('admin');
  const { links } = await api<Schemas['VotingLinkPage']>('GET', `/elections/${id}/links`);
  const link = (member: number): string => links.find(({ label }) => label === MEMBERS[member])?.url ?? '';
  const chair = () => visit(`/app/admin/meetings/${id}`);
  return {
    items,
    post,
    link,
    chair,
    project: () => visit(`/app/meetings/${id}/screen`),
    stored: () => api<Schemas['Meeting']>('GET', `/meetings/${id}`),
    cast: (member: number, choice: string) => voting(['vote', link(member), '--choice', choice]),
    /** Opens it with this many present, and shows the chair's page. */
    open: async (present: number) => {
      await post('/open');
      for (const label of MEMBERS.slice(0, present)) await post('/check-in', { label });
      await chair();
    },
  };
}

async function decide(outcome: string): Promise<void> {
  await press('Decide without a ballot');
  await answer(outcome);
  await dialogCloses();
}

const rows = (): string[] => all('.session-rows li').map(textOf);

it('goes through the agenda by shows of hands, and takes a mistake back', async () => {
  const board = { title: 'Board', method: 'approval', seats: 2, options: options('Ada', 'Bob', 'Cem') };
  const { open, chair, project } = await announced(['Report', FEE, board]);
  await open(4);
  expect(shownText()).not.toContain('Wording of the motion');
  await press('Take up this item');
  await press('Next: Fees');
  await sees('Under debate · By name');
  await project();
  await sees(FEE.text);

  await chair();
  await press('Decide without a ballot');
  await fill('For', '1');
  await answer('Carried');
  await sees('Give the hands both for and against');
  await fill('Against', '3');
  await answer('Carried');
  await sees('That outcome needs more hands for than against.');
  expect(allByRole('button', 'Casting vote for')).toEqual([]);
  await answer('Rejected');
  await sees('Rejected on a show of hands');
  await press('Take this decision back');
  await answer('Take it back');
  await decide('Carried unopposed');
  await sees('Carried without objection.');

  await press('Next: Board');
  await sees('Ada, Bob and Cem');
  await press('Decide without a ballot');
  await answer('Those ticked are elected');
  await sees('Tick who is elected', '.notice');
  await sees('Untick those who are not elected: at least 1');
  await untick('Bob');
  await answer('Those ticked are elected');
  await sees('Elected on a show of hands: Ada and Cem');
  expect(rows()).toEqual(['1. Report (Done)', '2. Fees (Done)', '3. Board (Done)']);
  await project();
  await sees('Elected on a show of hands: Ada and Cem');
  await sees('Declared by the chair');
});

it('says before a vote is cancelled that its early ballots are set aside', async () => {
  const { items, post, cast, open } = await announced([FEE]);
  await post(`/votes/${items[0]}/open`, { ahead: true });
  cast(3, 'For');
  await open(3);
  await post(`/votes/${items[0]}/open`, {});
  await sees('have voted');
  await press('Cancel the vote: Fees');
  await sees('1 early ballot will be set aside', 'dialog');
  await sees('their proxies cannot vote for them', 'dialog');
  await fill(/^Reason/, 'The network failed');
  await answer('Cancel the vote');
  await find('button', 'Repeat the vote');
});

it('amends a motion, and warns before its early ballots are set aside', async () => {
  const { items, post, cast, open, chair, project } = await announced([FEE]);
  await post(`/votes/${items[0]}/open`, { ahead: true });
  cast(3, 'For');
  await open(3);
  await press('Decide without a ballot');
  await sees('That ballot will not be counted if you decide this without a ballot.');
  await answer('Go back');

  await press('Amend');
  expect((await field('The motion as it would read')).value).toBe(FEE.text);
  await answer('Move the amendment');
  await sees('This is how the motion reads already.');
  await fill('The motion as it would read', 'The fee is 55 euros a year.');
  await answer('Move the amendment');
  await find('button', 'Put the amendment to the vote');
  await project();
  await sees('60', 'del');
  await sees('55', 'ins');

  await chair();
  await decide('Carried');
  await press('Put to the vote as amended: Fees');
  await sees('1 early ballot was cast on the original wording, and will not be counted.', 'dialog');
  await answer('Open the vote');
  await sees('0 of 3 have voted');
  await project();
  await sees('The fee is 55 euros a year.');
  await sees('Early votes that were set aside and not counted: 1.');
});

it('refuses hands that contradict the outcome, and says when it could not check the rule', async () => {
  const rules = { conditions: [{ measure: 'votes', needs: 'at least 3/4' }] };
  const { open } = await announced([{ ...FEE, rules }]);
  await open(4);
  await press('Decide without a ballot');
  await fill('For', '3');
  await fill('Against', '1');
  await answer('Rejected');
  await sees('The hands reach the majority, so this cannot be rejected.');
  await fill('For', '');
  await fill('Against', '');
  await answer('Carried');
  await sees('The hands were not counted, so this was not checked against the rules.');
  await sees(/^Rule: .*(3\/4|three quarters)/);
});

it('takes motions from the floor: one to amend, and one that tied hands leave to the casting vote', async () => {
  const { open, stored } = await announced([], { rules: { casting_vote: true } });
  await open(4);
  await fill('Wording of the motion', 'Buy a boat');
  await press('Debate or amend it first');
  await press('Amend');
  await fill('The motion as it would read', 'Buy two boats');
  await answer('Move the amendment');
  await press('Withdraw the amendment');
  await answer('Withdraw the amendment');
  await find('button', 'Put to the vote: Buy a boat');

  await fill('Wording of the motion', 'Break for tea');
  await press('Decide it without a ballot');
  await fill('For', '2');
  await fill('Against', '2');
  await answer('Casting vote for');
  await sees('Carried on the chair’s casting vote, after a tied show of hands (2 for, 2 against');
  await find('button', 'Next: Buy a boat');
  expect((await stored()).agenda?.[1]?.decisions[0]).toMatchObject({ title: 'Break for tea', hands: { in_favour: 2, against: 2 } });
});

it('never calls a tied ballot rejected while the chair has a casting vote', async () => {
  const { items, post, cast, open, chair, project } = await announced([FEE], { rules: { casting_vote: true } });
  await open(2);
  await press('Put to the vote: Fees');
  await sees('0 of 2 have voted');
  cast(0, 'For');
  cast(1, 'Against');
  await post(`/votes/${items[0]}/close`);
  await project();
  await sees('The vote is tied, so the chair has the casting vote.');
  expect(shownText()).not.toMatch(/Rejected|is rejected/);

  await chair();
  await press('Give your casting vote');
  await answer('Casting vote for');
  await find('button', 'Take the casting vote back');
  expect(allByRole('button', 'Repeat the vote')).toEqual([]);
  await project();
  await sees('Carried on the chair’s casting vote.');
  await sees('The ballot was tied.');
});

it('words a refusal of hands in the chair’s language', async () => {
  const { open } = await announced([{ ...FEE, rules: { conditions: [{ measure: 'votes', needs: 'at least 3/4' }] } }]);
  await open(4);
  await switchLanguage('de');
  await press(de.decide.open);
  await fill(de.decide.figures.in_favour, '3');
  await fill(de.decide.figures.against, '1');
  await answer(de.decide.hands.rejected);
  await sees(de.decide.faults.refused);
  await sees(/Mehrheit/, '.notice');
});

const TERMS = [
  { name: 'two years', seats: 1 },
  { name: 'one year', seats: 1 },
];
const BOARD = { title: 'Board', method: 'approval', seats: 2, options: options('Ada', 'Bob'), rules: { named_seats: TERMS } };

it('gives named seats in the order in which the chair ticks the tied', async () => {
  const { items, post, link, open, chair } = await announced([BOARD], { rules: { casting_vote: true } });
  await open(1);
  await post(`/votes/${items[0]}/open`, {});
  voting(['vote', link(0), '--choice', 'Ada', '--choice', 'Bob']);
  await post(`/votes/${items[0]}/close`);
  await chair();
  await press('Give your casting vote');
  await sees('in the order of their seats: two years, one year');
  await tick('Bob');
  await tick('Ada');
  await sees('Bob (two years)', 'dialog');
  await answer('Casting vote for those ticked');
  await dialogCloses();
  await sees(/Bob \(two years\) and Ada \(one year\)/);
});

it('asks who gets which seat before it records a show of hands', async () => {
  const { open, stored } = await announced([BOARD]);
  await open(4);
  await press('Decide without a ballot');
  await answer('Those ticked are elected');
  await sees('Tick who is elected', '.notice');
  await tick('Bob');
  await tick('Ada');
  await answer('Those ticked are elected');
  await dialogCloses();
  expect((await stored()).agenda?.[0]?.outcomes?.[0]?.winners).toMatchObject([
    { name: 'Bob', seat: 'two years' },
    { name: 'Ada', seat: 'one year' },
  ]);
});

it('asks before it leaves out somebody who holds another office', async () => {
  const president = { title: 'President', method: 'plurality', options: options('Ada', 'Bob') };
  const treasurer = { title: 'Treasurer', method: 'plurality', options: options('Ada', 'Cem', 'Dan'), rules: { one_office: true } };
  const { open, stored } = await announced([president, treasurer]);
  await open(4);
  await decide('Ada is elected');
  await press('Next: Treasurer');
  await press('Put to the vote: Treasurer');
  await sees(/Ada.*President/, 'dialog');
  expect((await stored()).votes.map(({ phase }) => phase)).not.toContain('open');
  await answer('Open the vote');
  await sees(/^Ada: .*President/);
});

it('offers a sole candidate as unopposed or as For and Against, and changes the agenda', async () => {
  const sole = (title: string, name: string) => ({ title, method: 'plurality', options: options(name) });
  const { open, stored } = await announced([sole('Treasurer', 'Ada'), sole('Auditor', 'Bob')]);
  await open(4);
  await press('Add a topic');
  await fill('Topic', 'Tea');
  await answer('Add to the agenda');
  await press('3. Tea');
  await press('More');
  await press('Move up');
  await eventually(() => expect(rows()).toEqual(['1. Treasurer', '2. Tea', '3. Auditor']));

  await press('1. Treasurer');
  await decide('Elected unopposed: Ada');
  await sees('Elected unopposed: Ada.');
  await press('3. Auditor');
  await press('Vote For or Against: Auditor');
  await answer('Open the vote');
  await sees('0 of 4 have voted');
  expect((await stored()).floor?.title).toBe('Auditor: Bob');
});

it('adjourns a meeting without a quorum, and asks before it sits long before its time', async () => {
  const rules = { starts_at: '2099-05-01T17:00:00Z', quorum: { members: 3 }, rules: { second_call_quorum: { members: 2 } } };
  const { open, chair, project, stored, post } = await announced([FEE], rules);
  await chair();
  await press('Open the meeting');
  await sees('The meeting is not due until', 'dialog');
  await open(1);
  await press('Close the meeting');
  await sees('go back and adjourn the meeting instead');
  await answer('Go back');

  await press('Adjourn the meeting', all('.session-attendance')[0]);
  await sees('Its quorum is 2 members.');
  await sees('No email will be sent');
  await answer('Adjourn the meeting');
  await sees('Give a date and time in the future.');
  await fill('When it continues', '2099-05-08T19:00');
  await fill('New place (optional)', 'Boathouse');
  await answer('Adjourn the meeting');
  await find('button', 'Resume the meeting');
  expect(Date.parse((await stored()).starts_at ?? '')).toBe(Date.parse('2099-05-08T17:00:00Z'));
  await project();
  await sees(/^Adjourned until .*8 May 2099/);
  await sees('Boathouse');

  await chair();
  await press('Resume the meeting');
  await sees('It is too early for this.');
  await eventually(() => post('/adjourn', { to: new Date(Date.now() + 500).toISOString() }));
  await eventually(() => post('/open'));
  await sees('2 more members are needed. This is the second call.');
  await gone(() => allByText('Adjourned until'));
  await toggle('Motion from the floor');
  expect((await find('button', 'Decide it without a ballot')).getAttribute('aria-disabled')).toBe('true');
});

it('says in the editor and before the call that lists have no casting vote', async () => {
  const council = { title: 'Council', method: 'dhondt', seats: 3, options: options('Red', 'Blue') };
  const { chair, open } = await announced([council], { rules: { casting_vote: true } });
  await chair();
  await press('Edit: Council');
  await sees(/^The chair has no casting vote between lists/);
  await press('Discard');
  await open(4);
  await press('Put to the vote: Council');
  await sees(/^The chair has no casting vote on “Council”/);
});

it('says that cancelling a repeat leaves the earlier result standing', async () => {
  const { items, post, cast, open } = await announced([FEE]);
  await open(2);
  await post(`/votes/${items[0]}/open`);
  cast(0, 'For');
  await post(`/votes/${items[0]}/close`);
  await post(`/votes/${items[0]}/repeat`, { keep: 'all' });
  await find('heading', /round 2/);
  await press(/^Cancel the vote/);
  await sees(/^The earlier result will stand/);
});
