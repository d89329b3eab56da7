// A meeting before and after its session: the form, the agenda, the notice, the minutes and the next meeting.
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import {
  all,
  allByRole,
  answer,
  api,
  arrivesAt,
  choose,
  chooseMore,
  dialogCloses,
  draftMeeting,
  eventually,
  field,
  fill,
  find,
  follow,
  gone,
  heading,
  intercept,
  lost,
  press,
  sees,
  shownText,
  signIn,
  signOut,
  textOf,
  tick,
  toggle,
  user,
  visit,
} from './kit';

type Meeting = Schemas['Meeting'];
type MinutesText = Schemas['MinutesText'];

/** Dee has no address. */
const ROLL = 'number,name,email\n1,Ann,ann@desk.example\n2,Ben,ben@desk.example\n3,Cem,cem@desk.example\n4,Dee,\n';
const motion = (title: string, more: object = {}) => ({ contests: [{ title, motion: true, ...more }], when: 'later' });

/** Creates a meeting with four members, and signs in as its organiser. */
async function plan(title: string, details: object = {}) {
  const { id, post } = await draftMeeting({ title, secrecy: 'open', ...details }, ROLL);
  await signIn('admin');
  return { id, post, get: <T = Meeting>(path = '') => api<T>('GET', `/meetings/${id}${path}`), page: `/app/admin/meetings/${id}` };
}

/** Returns the bodies that the page sends to a path from now on. */
function sentTo(method: string, path: string | RegExp): Record<string, unknown>[] {
  const bodies: Record<string, unknown>[] = [];
  intercept(method, path, async (request, send) => {
    bodies.push(await request.clone().json());
    return send(request);
  });
  return bodies;
}

it('sends a place and further rules only if the meeting has or had them', async () => {
  const sent = sentTo('POST', '/meetings');
  await signIn('admin');
  await visit('/app/admin/meetings/new');
  expect(shownText()).not.toMatch(/adjourned|decides a tie|not a member/);
  await fill('Title', 'Rules');
  await press('Create the meeting');
  await follow('Edit the details');
  expect(Object.keys(sent[0] ?? {}).sort()).toEqual(['description', 'quorum', 'title']);
  const stored = () => api<Meeting>('GET', `/meetings/${location.pathname.split('/')[4]}`);

  await fill('Place (optional)', 'The boathouse');
  await toggle('Quorum');
  await choose('Share of the members', 'At least half');
  await choose('If the meeting is adjourned for lack of a quorum', 'Another quorum applies');
  await fill('Minimum number of members', '3', await find('group', 'Quorum at the second call'));
  await toggle('Proxies');
  await tick(/^Members may appoint/);
  await tick('Someone who is not a member may hold a proxy');
  await toggle('Casting vote');
  await tick('The chair decides a tie');
  await press('Save');
  await sees('The boathouse', await find('region', 'Time and place'));
  expect((await stored()).rules).toMatchObject({ casting_vote: true, outside_holders: true, second_call_quorum: { members: 3 } });

  await follow('Edit the details');
  await fill('Place (optional)', '');
  await choose('If the meeting is adjourned for lack of a quorum', 'The same quorum applies');
  await user.click(await field(/^Members may appoint/));
  await user.click(await field('The chair decides a tie'));
  await press('Save');
  await heading('Rules');
  const { place, rules } = await stored();
  expect([place, rules]).toEqual([undefined, undefined]);
});

it('adds, edits, reorders and removes items, and previews the notice', async () => {
  const { post, get, page } = await plan('Agenda');
  await post('/votes', motion('New roof', { text: 'We spend ten thousand.' }));
  await post('/topics', { title: 'Raffle' });
  const orders = sentTo('PUT', /\/agenda$/);
  await visit(page);
  await press('Add a topic');
  await press('Add to the agenda');
  await sees('Give the topic a title.');
  await fill('Title of the topic', 'Welcome');
  await fill('Text for the notice (optional)', 'Tea is served.');
  await press('Add to the agenda');
  await press('Edit: Welcome');
  await fill('Title of the topic', 'Greeting');
  await press('Save the topic');

  await press('Change the order');
  (await find('button', 'Move up: Greeting')).focus();
  await user.keyboard('{Enter}{Enter}');
  await press('Save the order');
  await press('Remove: Raffle');
  await answer('Remove');
  await dialogCloses();
  expect(all('h3', await find('region', 'Agenda')).map(textOf)).toEqual(['Greeting', 'New roof']);
  expect([orders.length, (await get()).agenda?.map(({ title }) => title)]).toEqual([1, ['Greeting', 'New roof']]);

  await toggle('Preview the notice');
  const notice = await find('article', 'Notice');
  await sees('Tea is served.', notice);
  expect(shownText(notice)).toMatch(/Greeting.*New roof.*We spend ten thousand/);
});

it('offers For / Against for a sole candidate, in the editor and on the agenda', async () => {
  const { get, page } = await plan('Alone');
  await visit(page);
  for (const [post, choice] of [
    ['Treasurer', 'Put it as For / Against'],
    ['Captain', 'Keep it as an election'],
  ] as const) {
    await press('Prepare a vote');
    await fill('The question', post);
    await fill('Candidate 1', 'Ada');
    await press('Add to the agenda');
    await sees('declare them elected unopposed', await find('dialog', 'Ada is the only candidate'));
    await answer(choice);
  }
  await press('Put it as For / Against: Captain');
  await find('heading', 'Captain: Ada');
  await gone(() => allByRole('button', /^Put it as/));
  expect((await get()).agenda?.map(({ kind, title }) => `${kind} ${title}`)).toEqual([
    'motion Treasurer: Ada',
    'motion Captain: Ada',
  ]);
});

it('moves an announced meeting, and says who has been told', async () => {
  const { id, post, get, page } = await plan('Moving', { starts_at: '2099-05-01T17:00:00Z', place: 'The hall' });
  await post('/announce');
  await visit(page);
  await press('Change the time or place');
  await fill('Date and time', '2020-05-01T19:00');
  await answer('Save the change');
  await sees('This time has passed');
  await fill('Date and time', '2099-05-08T19:00');
  await answer('Save the change');
  await sees('No email was sent');
  await find('link', 'Print new letters');
  expect(await get()).toMatchObject({ starts_at: expect.stringMatching(/^2099-05-08T17:00/), place: 'The hall' });

  const mailings = async () => (await api<Schemas['Mailings']>('GET', `/elections/${id}/mailings`)).mailings;
  await api('POST', `/elections/${id}/mailings`, { kind: 'invitation', words: [] });
  await eventually(async () => expect((await mailings())[0]?.state).toBe('done'));
  await press('Change the time or place');
  await fill('Place (optional)', 'The boathouse');
  await user.click(await field('Tell the members by email'));
  await answer('Save the change');
  await sees('The members have not been told.');
  expect(await mailings()).toHaveLength(1);
  await press('Email the members now');
  await sees('3 members have been emailed.');
  expect(shownText()).toContain('1 member was not reached. Anyone who was invited by letter needs a new one.');
});

it('loses none of the secretary’s text to a colleague, a failure or a link', async () => {
  const { id, post, get, page } = await plan('Minuted');
  const roof = await post('/votes', motion('New roof'));
  await post('/open');
  const amendment = await post('/amendments', { motion: roof.id, wording: 'New slate roof' });
  await visit(`${page}/secretary`);
  await api('PUT', `/meetings/${id}/minutes-text`, { secretary: 'Ben', opening: 'Ben’s welcome' });
  await fill('Before the first item', 'My welcome');
  await fill('Moved by', 'Cem', await find('group', 'Amendment 1'));
  await sees('Ben’s welcome', '[role=alert]');
  expect((await field('Secretary')).value).toBe('Ben');
  await press('Keep both');
  await sees('Everything is saved.');

  const mend = intercept('PUT', /minutes-text$/, lost);
  await fill('Chair', 'Ann');
  await follow('Minuted');
  await sees('Your last changes are not saved');
  expect(location.pathname).toBe(`${page}/secretary`);
  mend();
  await tick('Show this text to the members');
  await sees('Everything is saved.');
  await fill('Text', 'A long debate.', await find('group', 'New roof'));
  await follow('Minuted');
  await arrivesAt(page);
  const text = await get<MinutesText>('/minutes-text');
  expect(text).toMatchObject({ chair: 'Ann', secretary: 'Ben', opening: 'Ben’s welcome\n\nMy welcome', shared: true });
  expect(text.items).toMatchObject([
    { item: amendment.id, mover: 'Cem' },
    { item: roof.id, text: 'A long debate.' },
  ]);
});

it('mails the results with one press, offers an editable file, and lists the decisions', async () => {
  const { id, post, page } = await plan('Decided');
  const roof = await post('/votes', motion('Roof', { text: 'We spend ten thousand.' }));
  await post('/topics', { title: 'Raffle' });
  await post('/open');
  await post('/check-in', { label: '1' });
  const amendment = await post('/amendments', { motion: roof.id, wording: 'We spend five thousand.' });
  await post('/decisions', { subject: amendment.id, by: 'unopposed' });
  await post('/decisions', { subject: roof.id, by: 'hands', outcome: 'carried' });
  await post('/close');
  await visit(page);
  await follow('Go to the minutes');
  await press('Email the results');
  await sees('3 members have been emailed.');
  expect(allByRole('button', 'Email the results')).toEqual([]);

  const saved = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  onTestFinished(() => saved.mockRestore());
  await press('Download an editable file (Word)');
  await eventually(() => expect(saved.mock.contexts).toMatchObject([{ download: `minutes-${id.slice(0, 8)}.docx` }]));

  signOut();
  await visit(`/app/meetings/${id}/minutes`);
  const decisions = shownText(await find('region', 'Decisions'));
  expect(decisions).toMatch(
    /Amendment 1.*The motion as amended We spend five thousand\. Carried on a show of hands\. Declared by the chair/,
  );
  expect(shownText()).not.toMatch(/Raffle|Secretary|editable/);
});

it('plans the next meeting from an erased one, and has its lost groups chosen again', async () => {
  const { id, post, page } = await plan('AGM 2025/26', { place: 'The hall' });
  await post('/votes', motion('Discharge', { audience: { name: 'Not the treasurer', groups: [], except: ['1'] } }));
  await post('/votes', motion('Fee', { audience: { name: 'Not the captain', groups: [], except: ['2'] } }));
  await post('/open');
  await post('/close');
  await api('POST', `/elections/${id}/erasure`);
  await visit(page);
  await chooseMore('Plan the next meeting from this one');
  await sees('you will need to add the members again');
  await press('Create the draft');
  await heading('AGM 2026/27');
  await sees('No members were copied');
  await sees('Discharge: Choose again who is in the group “Not the treasurer”.');
  await sees('The hall');

  const copy = location.pathname.split('/')[4];
  await api('POST', `/elections/${copy}/voters`, ROLL);
  await visit(location.pathname);
  await press('Hide these notes');
  // Other changes can be saved before the group is chosen.
  await press('Edit: Discharge');
  await fill('Title of the motion', 'Discharge 2026');
  await press('Save the vote');
  await press('Edit: Discharge 2026');
  expect(textOf(await field('Who may vote'))).toMatch(/^Not the treasurer \(to be chosen again\)/);
  await fill('Leave someone out', 'Cem');
  await press('Leave out Cem (3)');
  await press('Save the vote');
  await gone(() => allByRole('button', 'Choose its members: Not the treasurer'));
  await press('Choose its members: Not the captain');
  await fill('Leave someone out', 'Dee');
  await press('Leave out Dee (4)');
  await press('Save the group');
  await gone(() => allByRole('button', /^Choose its members/));
  const { audiences } = await api<Schemas['MeetingAudiences']>('GET', `/meetings/${copy}/audiences`);
  expect(audiences.map(({ name, except }) => `${name}: ${except}`).sort()).toEqual(['Not the captain: 4', 'Not the treasurer: 3']);
});
