// The short form for a forgotten voter, and the reminder of their link.
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { LateRequest } from 'voting-sdk/api/types';
import {
  allByLabel,
  allByText,
  alter,
  api,
  choose,
  draft,
  field,
  fill,
  follow,
  gone,
  options,
  press,
  sees,
  settled,
  signIn,
  visit,
} from './kit';

const LIST = `Member no,Name,Email,Faculty,Postal address
1,Ann Lee,ann@late.example,Science,
2,Ben Ott,,Arts,
3,Cem Roy,cem@late.example,Science,
4,Di Ng,di@late.example,,1 High Street
`;
const LABEL = 'Email address or member number';
const SCIENCE = {
  title: 'Science rep',
  method: 'plurality',
  options: options('Ada', 'Bob'),
  audience: { groups: [{ column: 'Faculty', value: 'Science' }] },
};

let id: string;
const requests = async () => (await api<{ requests: LateRequest[] }>('GET', `/elections/${id}/late-voters`)).requests;

async function open(rules: object, weight = 1): Promise<void> {
  id = await draft('Faculties', { timing: 'officer', ...rules });
  await api('POST', `/elections/${id}/voters`, `Number,Name,Weight\n1,Ann Lee,1\n2,Ben Ott,${weight}\n`);
  for (const step of ['publish', 'open']) await api('POST', `/elections/${id}/${step}`, {});
}

async function openForm(rules: object = { contests: [SCIENCE] }, weight = 1): Promise<void> {
  await open(rules, weight);
  await visit(`/app/admin/${id}`);
  await press('Add a forgotten voter');
}

beforeEach(async () => {
  await api('POST', '/members?group_by=Faculty', LIST);
  await signIn('admin');
});
afterEach(async () => {
  await api('DELETE', '/members');
  await api('POST', `/elections/${id}/cancel`, { reason: 'Done' });
});

it('asks for the group of somebody who is not on the member list', async () => {
  await openForm();
  await fill(LABEL, 'eve@late.example');
  await fill('Full name', 'Eve "E" Poe, Jr');
  expect(allByLabel('Number of votes')).toEqual([]);
  await press('Request approval');
  await sees('Choose their group.');
  await choose('Faculty', 'Science');
  await press('Request approval');
  await sees('In Faculty: Science');
  expect(await requests()).toMatchObject([{ voters: [{ label: 'eve@late.example', name: 'Eve "E" Poe, Jr' }] }]);
});

it('takes what the member list says, and asks for the rest', async () => {
  await openForm();
  await fill(LABEL, 'ann@late.example');
  await sees('This person is already on the roll.');
  await fill(LABEL, 'cem@late.example');
  await sees('From the member list: Cem Roy · Faculty: Science');
  expect(allByLabel('Faculty')).toEqual([]);
  await press('Request approval');
  await press('Add a forgotten voter');
  await fill(LABEL, '4');
  await sees('From the member list: Di Ng');
  await choose('Faculty', 'Science');
  await press('Request approval');
  await sees('Di Ng · No. 4');
  expect(document.activeElement?.textContent).toBe('Add a forgotten voter');
  const groups = [{ groups: ['Faculty: Science'] }];
  expect(await requests()).toMatchObject([
    { voters: [{ label: '3' }], groups },
    { voters: [{ label: '4', email: 'di@late.example', postal: '1 High Street' }], groups },
  ]);
});

it('asks for the weight where weights differ, and leads to the form for a list', async () => {
  await openForm({}, 3);
  await fill(LABEL, '17');
  await fill('Full name', 'Fay Orr');
  await press('Request approval');
  await sees('Enter a whole number above 0');
  await fill('Number of votes', '5');
  await press('Request approval');
  await sees('Fay Orr · No. 17 · Votes: 5');
  await press('Add a forgotten voter');
  await press('Add several from a list');
  await fill('A list of voters', 'Number,Name\n18,Gus Ek\n');
  expect((await field('Why were they not on the roll?')).value).toBe('');
  await fill('Why were they not on the roll?', 'Joined in May');
  await press('Request approval');
  await sees('Gus Ek · No. 18');
});

it('reminds the office of an added voter until their link has been shown', async () => {
  await open({});
  alter(`/elections/${id}/late-voters`, () => ({ requests: [{ number: 1, state: 'added', voters: [{ label: '2' }] }] }));
  await visit(`/app/admin/${id}`);
  await sees('Ben Ott was added to the roll, and still needs their voting link');
  await follow('Send or show the link');
  await press('Show the code');
  await gone(() => allByText('Show the code'));
  await visit(`/app/admin/${id}`);
  await settled();
  expect(allByText('still needs their voting link')).toEqual([]);
});

it('says why an address is refused', async () => {
  await openForm({});
  await fill(LABEL, 'gus@example');
  await fill('Full name', 'Gus Hall');
  await press('Request approval');
  expect((await sees(/^Some lines in the list/)).parentElement?.textContent).toMatch(/gus@example.* is not an email address/);
});
