// Setting up an election in the wizard.
import { beforeEach, expect, it } from 'vitest';
import type { Contest } from 'voting-sdk/api/types';
import {
  all,
  allByLabel,
  allByRole,
  allByText,
  answer,
  api,
  choose,
  chooseMore,
  draft,
  draftId,
  eventually,
  field,
  fill,
  find,
  follow,
  gone,
  heading,
  intercept,
  openElection,
  openRule,
  press,
  saveAndReach,
  sees,
  signIn,
  stored,
  toStep,
  user,
  visit,
} from './kit';

beforeEach(() => signIn('admin'));

const contestOf = async (id: string) => (await stored(id)).contests[0] as Contest;

async function nameOptions(...names: string[]): Promise<void> {
  for (const [place, name] of names.entries()) await fill(new RegExp(`^(Candidate|Date|List) ${place + 1}$`), name);
}

it('begins with what is voted on, which brings the rules that people expect', async () => {
  const rulesOf = async (kind: RegExp, title: string, ...names: string[]) => {
    await visit('/app/admin/new');
    await user.click(await find('radio', kind));
    await fill('Title', title);
    await press('Continue');
    await fill('The question', title);
    expect(all('.field-error'), 'nothing is wrong before anything is typed').toHaveLength(0);
    await nameOptions(...names);
    await saveAndReach('Dates');
    const { method, seats, max, thresholds, options } = await contestOf(await draftId());
    return [method, seats, max, thresholds.majority, thresholds.ties, options.map(({ name }) => name).join()];
  };
  expect(await rulesOf(/Yes or no/, 'Dues')).toEqual(['plurality', 1, 1, 'simple', 'fail', 'Yes,No']);
  await toStep('Questions');
  expect((await field('Kind of vote')).value, 'the saved draft is still one').toBe('motion');
  expect(allByLabel(/seats/i)).toHaveLength(0);
  expect(await rulesOf(/One post/, 'Chair', 'Ada', 'Bob')).toEqual(['plurality', 1, 1, 'most-votes', 'lot', 'Ada,Bob']);
  expect(await rulesOf(/Several seats/, 'Board', 'Ada', 'Bob')).toEqual(['plurality', 2, 2, 'most-votes', 'lot', 'Ada,Bob']);
  await toStep('Questions');
  await choose('What voters do', 'Rank them');
  await gone(() => allByText('Draft saved'));
  await saveAndReach('Dates');
  expect((await contestOf(await draftId())).method).toBe('scottish-stv');
  expect(await rulesOf(/A date/, 'Outing', '2 May', '9 May')).toEqual(['approval', 1, 2, 'most-votes', 'lot', '2 May,9 May']);
  expect(await rulesOf(/Lists/, 'Council', 'Red', 'Blue')).toEqual(['sainte-lague', 5, 1, 'most-votes', 'lot', 'Red,Blue']);
});

it('begins like an earlier election, without its voters and its past dates', async () => {
  const contests = [
    {
      title: 'Who?',
      method: 'plurality',
      seats: 2,
      max: 2,
      options: [{ name: 'Ada', description: 'Since 2020' }, { name: 'Bob' }],
    },
  ];
  const old = await openElection('Board of last year', { description: 'For all members', contests, timing: 'fixed' });
  await api('POST', `/elections/${old}/cancel`, { reason: 'It is over.' });
  await visit(`/app/admin/${old}`);
  await chooseMore('Use as a template');
  await heading('Basics');
  expect((await field(/^Description/)).value).toBe('For all members');
  await fill('Title', 'Board of this year');
  await toStep('Questions');
  await sees('Draft saved');
  const copy = await stored(await draftId());
  expect(copy.title).toBe('Board of this year');
  expect(copy.contests).toEqual((await stored(old)).contests);
  expect(Date.parse(copy.start_date), 'it does not open in the past').toBeGreaterThan(Date.now());
  expect(await api('GET', `/elections/${copy.id}/voters`)).toMatchObject({ total: 0 });
});

it('says what is missing and leads there; warns before changes are lost', async () => {
  const id = await draft('Half done');
  await visit(`/app/admin/${id}/edit?step=check`);
  await press('Fix it in Voters: Nobody is on the roll.');
  await heading('Voters');
  await eventually(() => expect(document.activeElement?.tagName, 'the heading has the focus').toBe('H1'));
  await toStep('Basics');
  await fill('Title', '');
  await sees('The title is missing.');
  await sees('Changes not saved yet');
  await follow('Elections');
  await answer('Stay here');
  expect((await field('Title')).value).toBe('');
  await toStep('Checklist');
  expect((await find('button', 'Announce the election')).getAttribute('aria-disabled')).toBe('true');
  await press('Fix it in Basics: The title is missing.');
  await fill('Title', 'Half done again');
  await saveAndReach('Questions');
  await sees('Draft saved');
  expect((await stored(id)).title).toBe('Half done again');
  await fill('The question', 'Changed');
  await follow('Elections');
  await answer('Leave without saving');
  await heading('Elections');
  expect((await contestOf(id)).title).toBe('Half done');
});

it('shows what the gateway refuses', async () => {
  const id = await draft('Refused');
  await visit(`/app/admin/${id}/edit?step=basics`);
  await fill('Title', 'Refused here');
  const problem = { code: 'invalid_definition', status: 422, title: '', detail: 'contests[0] is odd', type: '' };
  const stopRefusing = intercept('PUT', `/elections/${id}`, () => Response.json(problem, { status: 422 }));
  await press('Save and continue');
  await sees('contests[0] is odd', '[role=alert]');
  await heading('Basics');
  stopRefusing();
  await saveAndReach('Questions');
});

it('offers what becomes of ties by the kind of options, and refuses majorities out of reach', async () => {
  const id = await draft('Who wins');
  await visit(`/app/admin/${id}/edit?step=questions`);
  await openRule('Ties');
  expect((await field('If there is a tie')).value).toBe('lot');
  await nameOptions('Yes', 'No');
  expect((await field('If there is a tie')).value).toBe('fail');
  await press('More kinds of vote');
  await choose('Kind of vote', 'Most votes win');
  await fill('Seats', '2');
  await openRule('Majority');
  await choose('What winners need', 'simple');
  await sees('This many winners cannot all reach this majority', '.field-error');
  await fill('Seats', '1');
  await openRule('Quorum');
  await fill('Quorum', '40%');
  await choose('The quorum counts', 'weight');
  await saveAndReach('Dates');
  expect((await contestOf(id)).thresholds).toEqual({ majority: 'simple', quorum_percent: 40, quorum_of: 'weight', ties: 'fail' });
});

it('has ties go by the order of the list, and rankings by the settings of their method', async () => {
  const id = await draft('Ties by the list');
  await visit(`/app/admin/${id}/edit?step=questions`);
  await press('More kinds of vote');
  await choose('Kind of vote', 'Condorcet (ranked pairs)');
  await openRule('Ties');
  await choose('If there is a tie', 'Whoever is listed first wins');
  await openRule('Incomplete rankings');
  await choose('Unranked candidates', 'Are not compared with others');
  await saveAndReach('Dates');
  expect(await contestOf(id)).toMatchObject({ tie_order: ['Ada', 'Bob'], unranked: 'no-opinion' });
  await toStep('Checklist');
  await sees('A tie goes to whoever is listed first');
  await toStep('Questions');
  await choose('Kind of vote', 'Instant runoff');
  await openRule('Ties');
  await choose('If there is a tie in a later stage', 'Earlier stages are ignored');
  expect(allByText(/unranked candidates/i)).toHaveLength(0);
  await saveAndReach('Dates');
  const { tie_order, rules, unranked, earlier_stages } = await contestOf(id);
  // An order for ties would exclude whoever is listed first.
  expect([tie_order, rules, unranked, earlier_stages]).toEqual([undefined, { ties: ['listed'] }, undefined, 'ignore']);
});

it('has names stand in an order drawn for each voter, if that is wanted, and never yes and no', async () => {
  const id = await draft('Names drawn');
  await visit(`/app/admin/${id}/edit?step=questions`);
  await openRule('Random order');
  await saveAndReach('Dates');
  expect((await contestOf(id)).order).toBe('drawn');
  await toStep('Checklist');
  await sees('The names are in random order.');
  await toStep('Questions');
  await find('button', 'Remove Random order');
  await nameOptions('Yes', 'No');
  await gone(() => allByRole('button', /Random order/));
  await saveAndReach('Dates');
  expect((await contestOf(id)).order).toBe('listed');
});
