// Calling for nominations, proposing, seconding, accepting, deciding and closing.
import { expect, it } from 'vitest';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { session } from '../../src/session';
import {
  all,
  allByLabel,
  allByRole,
  allByText,
  alter,
  answer,
  api,
  arrivesAt,
  choose,
  dialogCloses,
  draft,
  eventually,
  field,
  fill,
  find,
  follow,
  gone,
  goOffline,
  heading,
  intercept,
  lost,
  openTab,
  options,
  type Person,
  press,
  saveAndReach,
  sees,
  settled,
  shownText,
  signIn,
  signOut,
  stored,
  switchLanguage,
  tick,
  toggle,
  toStep,
  visit,
  warnsOnClosing,
} from './kit';

type List = Schemas['NominationList'];
type Nomination = Schemas['Nomination'];

const WITH_ACCOUNTS = 'name,email\nAlice Archer,alice@example.com\nBob Baker,bob@example.com\nCarol Clark,carol@example.com';
const BY_LETTER = 'name,member number,postal address\nDora Post,17,1 High Street';
const CHAIR = { title: 'Chair', method: 'plurality', options: [], nominated: true };

const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();
const route = (id: string, rest = ''): string => `/elections/${id}/nominations${rest}`;
const listOf = (id: string): Promise<List> => api('GET', route(id));
const propose = (id: string, body: object, by: Person = 'admin'): Promise<Nomination> => api('POST', route(id), body, by);
const admit = (id: string, { number }: Nomination) => api('POST', route(id, `/${number}/decision`), { admitted: true });
const namesOn = async (id: string): Promise<string[][]> =>
  (await stored(id)).contests.map((one) => one.options.map(({ name }) => name));

async function withRoll(creating: Promise<string>): Promise<string> {
  const id = await creating;
  for (const list of [WITH_ACCOUNTS, BY_LETTER]) await api('POST', `/elections/${id}/voters`, list);
  return id;
}

async function called(title: string, call: object = {}, contests: object[] = [CHAIR]): Promise<string> {
  const id = await withRoll(draft(title, { contests }));
  await api('PUT', route(id), { deadline: inHours(5), ...call });
  return id;
}

/** Letters are the only place that lists the codes of a draft. */
const codeOfDora = async (id: string): Promise<string> =>
  (await api<Schemas['NominationLetters']>('GET', route(id, '/letters'))).letters[0]?.code ?? '';

async function open(person: Person, id: string): Promise<void> {
  await signIn(person);
  await visit(person === 'admin' ? `/app/admin/${id}/nominations` : `/vote/${id}/nominations`);
}

it('a question without candidates is saved, called for with one deadline, and mailed', async () => {
  const id = await withRoll(draft('Board'));
  await signIn('admin');
  await visit(`/app/admin/${id}/edit?step=questions`);
  expect(allByLabel('Collect nominations for this question'), 'a filled question does not ask').toEqual([]);
  await press('Add a question');
  await fill('The question', 'Committee');
  await choose('Kind of vote', 'seats');
  await tick('Collect nominations for this question');
  await sees('Candidates appear here as you admit their nominations.');
  await saveAndReach('Dates');
  expect((await stored(id)).contests[1]).toMatchObject({ nominated: true, options: [], seats: 2, max: 2 });

  await toStep('Checklist');
  await sees('The ballot is waiting for nominations.');
  await sees('Choose up to 2.', '.words-rules');
  await follow('Call for nominations');
  await arrivesAt(`/app/admin/${id}/nominations`);
  expect((await field('Candidates for “Committee”')).checked).toBe(true);
  await sees('No seconder is needed.');
  await toggle('Seconders and other rules');
  await choose('What support does a nomination need?', 'seconder');
  await tick('People who are not members can stand');
  await sees('A candidate needs 2 supporters. The proposer counts as one, but the candidate does not.');
  await fill('Deadline', '2001-01-01T10:00');
  await press('Open nominations');
  await sees('The deadline must be in the future.');
  await fill('Deadline', '2099-01-01T10:00');
  await sees('Voting is set to open before this deadline');
  await press('Open nominations');
  await sees('The members have not been told yet.');
  const rules = { supporters: 2, outsiders: true };
  expect((await listOf(id)).call).toMatchObject({ posts: [{ question: 1 }], motions: false, rules });

  await openTab('Overview');
  await sees('The members have not been emailed yet.');
  await follow('Send the call for nominations');
  await press('Email the call');
  await sees('3 members get the call');
  await answer('Send');
  await sees('The call was emailed on');
  await follow('Print 1 letter');
  expect(shownText(await find('article', 'Letter to Dora Post'))).toContain(await codeOfDora(id));
  await openTab('Overview');
  await find('link', 'See the nominations');
  expect(allByRole('link', 'Review the election')).toEqual([]);
});

it('an election without nominations shows only a quiet way in, and needs its members first', async () => {
  const id = await draft('Plain');
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  expect(allByText(/nominat/i)).toEqual([]);
  await openTab('Ballot');
  await follow('Collect nominations');
  await find('link', 'Add the members');
});

it('a member proposes another, who accepts and writes a statement, and a third seconds', async () => {
  const id = await called('Officers', { rules: { supporters: 2, word_limit: 5 } });
  await signIn('alice');
  await visit('/app/elections');
  await follow('Go to the nominations: Officers');
  await follow('Propose a candidate: Chair');
  expect(allByLabel('Someone who is not a member')).toEqual([]);
  await tick('Another member');
  await press('Send the nomination');
  await sees('Find the member, and choose them from the list.');
  await fill('Find the member', 'bak');
  await tick('Bob Baker');
  await press('Send the nomination');
  await sees('Has not accepted yet');

  await open('carol', id);
  await sees('No candidates so far.');

  await open('bob', id);
  await sees('Alice Archer has proposed you for “Chair”.');
  await press('Yes, I will stand');
  await heading('Your statement and photo');
  await fill('Statement', 'One two three four five six');
  await sees('This is 1 word too long.');
  await press('Save');
  await fill('Statement', 'I will listen.');
  await visit(`/vote/${id}/nominations/edit-1`);
  await sees('3 of 5 words');
  await press('Save');
  await sees('Needs a seconder');
  expect(allByRole('button', /^Second/)).toEqual([]);

  await open('carol', id);
  await toggle('Read the statement');
  await sees('I will listen.');
  await press('Second this nomination: Bob Baker');
  await sees('Waiting for the organisers’ decision');
  await press('Take back my support: Bob Baker');
  await sees('Needs a seconder');
  await switchLanguage('fr');
  await sees('Il manque 1 soutien');
});

it('a nominee who is no member answers with their own link, and can change their mind', async () => {
  const id = await called('Auditor', { rules: { outsiders: true } });
  await open('alice', id);
  await follow('Propose a candidate: Chair');
  await tick('Someone who is not a member');
  await fill('Name on the ballot', 'Eve Extern');
  await fill('Their email address', 'eve');
  await press('Send the nomination');
  await sees('Enter an email address');
  await fill('Their email address', 'eve@example.net');
  await press('Send the nomination');
  await sees('Has not accepted yet');

  await open('admin', id);
  await press('Details: Eve Extern');
  await press('Show their link');
  const { pathname, hash } = new URL(shownText(await sees('#nominee.')));
  signOut();
  await visit(pathname + hash);
  expect(location.hash).toBe('');
  await press('Decline');
  await answer('Decline');
  await sees('Not standing');
  await press('Stand after all');
  await press('Save');
  await sees('Waiting for the organisers’ decision');
  expect(allByText(/Propose a candidate|you will vote/)).toEqual([]);

  await visit(`${pathname}#nominee.1.${'0'.repeat(32)}`);
  await heading('This link does not work');
});

it('the office records paper, sees what is lacking, and refuses only with a reason', async () => {
  const id = await called('Trustees', { rules: { supporters: 2 } });
  await propose(id, { post: 1 }, 'alice');
  await open('admin', id);
  await press('Record a paper nomination');
  await answer('Record it');
  await sees('Say who is to stand.');
  await fill('Nominee', 'Dora');
  await answer(/^Dora Post/);
  await fill('Proposed by (optional)', 'Bob');
  await answer(/^Bob Baker/);
  await answer('Record it');
  await sees('Has not accepted yet. Has 1 of 2 supporters.');
  expect(allByRole('button', /^Admit/)).toEqual([]);
  await press('Details: Dora Post');
  await press('Record consent');
  await answer('Record consent');
  await press('Add a supporter');
  await fill('Member', 'Carol');
  await answer(/^Carol Clark/);
  await answer('Add a supporter');
  await press('Admit: Dora Post');
  await sees('1 on the ballot, for 1 seat');
  expect(await namesOn(id)).toEqual([['Dora Post']]);

  await press('Refuse: Alice Archer');
  await answer('Refuse');
  await sees('Give a reason.');
  await fill('Reason', 'Subscription unpaid.');
  await answer('Refuse');
  await sees('Refused. Reason: Subscription unpaid.');

  // The editor has the candidate, and saving it keeps the question waiting.
  await visit(`/app/admin/${id}/edit?step=questions`);
  expect(all('.option-line input.input').map((input) => (input as HTMLInputElement).value)).toEqual(['Dora Post']);
  await open('alice', id);
  await sees('Reason: Subscription unpaid.');
});

it('closing asks what happens with too few candidates, and waits for decisions', async () => {
  const id = await called('Few', {}, [CHAIR, { title: 'Venue', method: 'plurality', options: options('Hall', 'Park') }]);
  await propose(id, { post: 1 }, 'alice');
  await open('admin', id);
  await press('Close nominations');
  await sees('1 nomination is waiting for your decision.');
  await tick(/^Extend the deadline/);
  await answer('Choose a new deadline');
  await press('Cancel');
  await press('Admit: Alice Archer');
  await sees('1 on the ballot, for 1 seat');
  await press('Close nominations');
  await sees('The record will show that you closed early.');
  await tick(/^Declare them elected/);
  await answer('Close nominations');
  await find('button', 'Download the record');
  await sees('Elected unopposed, without a vote.');
  await find('link', 'Review the election');
  expect(await namesOn(id)).toEqual([['Hall', 'Park']]);
});

it('one link leads to the nominations, then says when voting opens, and then leads to the election', async () => {
  const id = await called('One link');
  const code = await codeOfDora(id);
  signOut();
  await visit(`/vote/${id}#${code}`);
  await heading('Nominations');
  await follow('Propose a candidate: Chair');
  await press('Stand for election');
  await heading('Your statement and photo');
  await admit(id, (await listOf(id)).nominations[0] as Nomination);
  await api('POST', route(id, '/close'), { early: true });

  signOut();
  await visit(`/vote/${id}/nominations#${code}`);
  await sees('Nominations are closed.');
  await sees(/^Voting opens on .* Keep your link or access code: you will vote with the same one\.$/);
  expect(allByRole('link', /^Propose/)).toEqual([]);

  await api('POST', `/elections/${id}/publish`, {});
  signOut();
  await visit(`/vote/${id}/nominations#${code}`);
  await arrivesAt(`/app/elections/${id}`);
});

it('a motion goes from a member onto the agenda of an announced meeting', async () => {
  const id = await withRoll(api<Election>('POST', '/meetings', { title: 'AGM of the motions' }).then((meeting) => meeting.id));
  await api('POST', `/elections/${id}/publish`, {});
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await follow('Collect nominations or motions');
  expect((await field('Motions')).checked).toBe(true);
  await press('Open nominations');
  await sees('No motions so far.');

  await signIn('bob');
  await visit(`/app/meetings/${id}`);
  await follow(/^Go to the nominations/);
  for (const title of ['Buy a boat', 'Sell the hall']) {
    await follow('Propose a motion');
    await fill('Title of the motion', title);
    await press('Send the motion');
    await sees('Enter the wording of the motion.');
    await fill('Wording', `That we ${title.toLowerCase()}.`);
    await press('Send the motion');
    await find('heading', title);
  }
  await press('Withdraw: Sell the hall');
  await answer('Withdraw');
  await dialogCloses();
  await sees('Withdrawn');

  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await sees('1 nomination is waiting for your decision.');
  await follow('See the nominations');
  await sees('Meetings', 'header [aria-current]');
  await press('Admit: Buy a boat');
  await gone(() => allByRole('button', /^Admit/));
  await openTab('Agenda');
  await find('heading', 'Buy a boat');
});

it('the tab Messages, where Today sends for a stuck email, has the call and its trouble', async () => {
  const id = await called('Stuck call');
  await api('POST', route(id, '/mail'), {});
  alter<Schemas['MailingPage']>(`/elections/${id}/mailings/${(await listOf(id)).mailing}`, (page) => ({
    ...page,
    mailing: { ...page.mailing, state: 'going', trouble: 'The mail server is away.' },
  }));
  await signIn('admin');
  await visit(`/app/admin/${id}/mail`);
  await find('heading', /^Call for nominations/);
  await sees('The mail server is away.');
  await follow('Go to the nominations');
  await arrivesAt(`/app/admin/${id}/nominations`);
});

it('a motion that was reworded after it was read is not seconded', async () => {
  const id = await called('Reworded', { motions: true, rules: { supporters: 2 } });
  const { number } = await propose(id, { name: 'Fees', text: 'Raise them by 1%.' }, 'alice');
  await open('bob', id);
  await api('PUT', route(id, `/${number}`), { text: 'Double them.' }, 'alice');
  await press('Second this motion: Fees');
  await sees('This nomination has just changed.');
  await sees('Double them.');
  expect((await listOf(id)).nominations[0]?.support).toBe(1);
});

it('after the deadline, the task list asks for closing', async () => {
  const id = await called('Late');
  alter<List>(route(id), (list) => ({ ...list, stage: 'deciding' }));
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await follow('Finish the nominations');
  await settled();
  await eventually(() => expect(all('main .button-primary').map((one) => shownText(one))).toEqual(['Close nominations']));
});

/** Takes the network away, and returns the function that brings it back. */
const cutOff = (): (() => void) => goOffline(['POST', 'PUT'], /nominations/);

async function writeMotion(id: string): Promise<void> {
  await open('alice', id);
  await follow('Propose a motion');
  await fill('Title of the motion', 'Dues');
  await fill('Wording', 'The dues rise.');
}

it('a motion that is sent offline says so, warns before leaving, and goes when the network is back', async () => {
  const id = await called('Tunnel', { motions: true });
  await writeMotion(id);
  const comeBack = cutOff();
  await press('Send the motion');
  await sees('This has not been sent yet');
  expect(warnsOnClosing()).toBe(true);
  await follow('Nominations');
  await answer('Stay on this page');
  comeBack();
  await sees('Your motion has been sent.');
  expect(warnsOnClosing()).toBe(false);
  expect((await listOf(id)).nominations).toHaveLength(1);
});

it('a motion that is given up offline is not sent when the network is back', async () => {
  const id = await called('Given up', { motions: true });
  await writeMotion(id);
  const comeBack = cutOff();
  await press('Send the motion');
  await sees('This has not been sent yet');
  await follow('Nominations');
  await answer('Leave anyway');
  await dialogCloses();
  await sees('No motions so far.');
  expect(warnsOnClosing()).toBe(false);
  comeBack();
  await follow('Propose a motion');
  await fill('Title of the motion', 'Boat');
  await press('Send the motion');
  await sees('Your motion has been sent.');
  expect((await listOf(id)).nominations.map(({ name }) => name)).toEqual(['Boat']);
});

it('a motion whose answer was lost is not refused as a second one', async () => {
  const id = await called('Lost answer', { motions: true });
  await writeMotion(id);
  const mend = intercept('POST', route(id), (request, send) => send(request).then(lost));
  await press('Send the motion');
  await sees('We don’t know yet whether this has arrived');
  mend();
  dispatchEvent(new Event('online'));
  await sees('Your motion has been sent.');
  expect((await listOf(id)).nominations).toHaveLength(1);
});

it('support that waits for the network is for the wording that was read, and its refusal outlasts the motion', async () => {
  const id = await called('Waiting', { motions: true, rules: { supporters: 2 } });
  const { number } = await propose(id, { name: 'Fees', text: 'Raise them to 60.' }, 'alice');
  await open('bob', id);
  const comeBack = cutOff();
  await press('Second this motion: Fees');
  await sees('This has not been sent yet');
  await api('PUT', route(id, `/${number}`), { text: 'Raise them to 600.' }, 'alice');
  comeBack();
  await sees('This nomination has just changed.');
  await sees('Raise them to 600.');
  expect((await listOf(id)).nominations[0]?.support).toBe(1);

  await api('POST', route(id, `/${number}/withdraw`), {}, 'alice');
  await press('Second this motion: Fees');
  await sees('No motions so far.');
  await sees('This nomination is no longer available.');
  await press('Dismiss');
  await gone(() => all('[role=alert]'));
});

it('what waits for the network is not sent in the name of the next person', async () => {
  const id = await called('Next person', { motions: true });
  const code = await codeOfDora(id);
  await writeMotion(id);
  const comeBack = cutOff();
  await press('Send the motion');
  await sees('This has not been sent yet');
  await session.enter({ code });
  await gone(() => allByText('This has not been sent yet'));
  comeBack();
  await fill('Title of the motion', 'Boat');
  await fill('Wording', 'We buy one.');
  await press('Send the motion');
  await sees('Your motion has been sent.');
  expect((await listOf(id)).nominations.map(({ name }) => name)).toEqual(['Boat']);
});

it('a change that fails offline promises nothing', async () => {
  const id = await called('No promise');
  await propose(id, { post: 1 }, 'alice');
  await open('admin', id);
  cutOff();
  await press('Admit: Alice Archer');
  await sees('Try again when you are back online.');
  expect(allByText('It will load')).toEqual([]);
});

it('the page of a nominee who is no member names them, and ends when somebody signs in', async () => {
  const id = await called('Shared tab', { rules: { outsiders: true } });
  const code = await codeOfDora(id);
  const { number } = await propose(id, { post: 1, name: 'Zoe Park', email: 'zoe@example.net' }, 'alice');
  const { token } = await api<Schemas['NomineeLink']>('POST', route(id, `/${number}/link`), {});
  const page = `/vote/${id}/nominations`;
  const openHerLink = async (): Promise<void> => {
    await visit(`${page}#${token}`);
    await sees('This page is for Zoe Park.');
    await find('button', 'Yes, I will stand');
  };
  const expectMembersPage = async (): Promise<void> => {
    await visit(page);
    await find('link', 'Propose a candidate: Chair');
    expect(allByText('Will you stand?')).toEqual([]);
  };
  signOut();
  await openHerLink();
  await session.enter({ code });
  await expectMembersPage();

  await openHerLink();
  expect(session.current().status, 'the member’s link has left the tab').toBe('anonymous');
  await session.enter({ code });
  session.abandon();
  await visit(page);
  await arrivesAt(`/vote/${id}`);

  await signIn('bob');
  await openHerLink();
  await follow('Elections');
  await settled();
  await expectMembersPage();
});

const WOMAN = 'gender=woman';
const AS_A_WOMAN = 'Yes, publish “gender: woman” with my name';
const RULES = { limits: [{ label: 'gender', value: 'woman', at_least: 1 }] };
const BOARD = { ...CHAIR, title: 'Board', method: 'approval', seats: 2, rules: RULES };

it('a nominee is asked about a reserved seat before consenting, and can change the answer', async () => {
  const id = await called('Reserved', {}, [BOARD]);
  await propose(id, { post: 1, label: 'bob@example.com', proposer: '' });
  const standsFor = async () => (await listOf(id)).nominations[0]?.stands_for;
  await open('bob', id);
  await sees('Are you standing for the seat reserved for “woman”?');
  await tick(AS_A_WOMAN);
  await press('Yes, I will stand');
  await eventually(async () => expect(await standsFor()).toEqual([WOMAN]));
  await visit(`/vote/${id}/nominations`);
  (await field(AS_A_WOMAN)).click();
  await eventually(async () => expect(await standsFor()).toBeUndefined());
});

it('the checklist warns of a label that a nominee never saw', async () => {
  const id = await called('Unseen', {}, [BOARD]);
  for (const person of ['alice', 'bob', 'carol'] as const) await admit(id, await propose(id, { post: 1 }, person));
  await api('POST', route(id, '/close'), { early: true });
  await signIn('admin');
  await visit(`/app/admin/${id}/edit?step=questions`);
  await tick('Alice Archer stands for the reserved seat (woman)');
  await toStep('Checklist');
  await sees(/Alice Archer was not asked about the label “gender: woman”.* If the rules need it, it will be published/);
});

it('an announced meeting asks for consent before it publishes a reserved seat', async () => {
  const id = await withRoll(api<Election>('POST', '/meetings', { title: 'AGM of the seats' }).then((meeting) => meeting.id));
  const vote = await api<Schemas['MeetingVote']>('POST', `/meetings/${id}/votes`, { contests: [BOARD], when: 'later' });
  await api('PUT', route(id), { deadline: inHours(5) });
  for (const person of ['alice', 'bob', 'carol'] as const) await admit(id, await propose(id, { post: 1 }, person));
  await api('POST', route(id, '/close'), { early: true });
  await api('POST', `/elections/${id}/publish`, {});
  const labelled = async () => (await stored(vote.id)).contests[0]?.rules?.candidates ?? [];
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await press('Edit: Board');
  await tick('Alice Archer stands for the reserved seat (woman)');
  await press('Save the vote');
  await sees(/without the consent of Alice Archer \(gender=woman\)/);
  expect(await labelled()).toEqual([]);
  await press('Continue with their consent');
  await eventually(async () => expect(await labelled()).toEqual([{ name: 'Alice Archer', gender: 'woman' }]));
});

it('warns the office of a nominee outside the group that votes, and shows their groups', async () => {
  const id = await called('Faculty rep');
  await propose(id, { post: 1 }, 'alice');
  const known = { groups: [{ column: 'Faculty', value: 'Arts' }], outside: 'Science' };
  alter<List>(route(id), (list) => ({
    ...list,
    nominations: list.nominations.map((one) => ({
      ...one,
      stands_for: [WOMAN],
      nominee: one.nominee && { ...one.nominee, ...known },
    })),
  }));
  await signIn('admin');
  await visit(`/app/admin/${id}/nominations`);
  await sees('Not in the group that votes on this post (Science).');
  await press(/^Details: Alice/);
  await sees('Faculty: Arts');
  await sees('gender: woman');
});
