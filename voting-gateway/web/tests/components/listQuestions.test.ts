// The import asks one thing at a time.
import { beforeEach, expect, it } from 'vitest';
import { all, allByRole, api, draft, field, find, press, sees, signIn, tick, upload, visit } from './kit';

beforeEach(() => signIn('admin'));

async function open(title: string, file: BlobPart): Promise<string> {
  const id = await draft(title);
  await visit(`/app/admin/${id}/edit?step=voters`);
  await upload(/^Or open a file/, 'register.csv', file);
  return id;
}

const REGISTER = `Share cert,Name,Email,Status
101,Ann Lee,lee@example.org,Current
102,Bo Lee,lee@example.org,current
103,Cy Fox,cy@example.org,Decanted
104,Di Ng,di@example.org,
105,Ed Ray,ed.example.org,Current
`;

it('leads through a register, remembers who may vote, and asks about a new status', async () => {
  const id = await open('Co-operative', REGISTER);
  await sees('Question 1 of 3');
  expect(all('.notice', await find('region', 'Preview of the list'))).toHaveLength(0);
  expect(allByRole('button', /^Add \d|as the weight/)).toHaveLength(0);
  await press('Use “Share cert” as the member number');

  await sees('Question 2 of 3');
  await press('Continue');
  await sees('Tick at least one value.');
  await field('Empty (1)');
  await tick('Current (3)');
  await sees('3 people may vote, and 2 are left out.');
  await press('Continue');

  await sees('Question 3 of 3');
  await press('Back to the previous step');
  expect((await field('Current (3)')).checked).toBe(true);
  await press('Continue');
  await press('Skip: Line 6');
  await sees('Left out: Empty (1), Decanted (1).');
  await press('Add 2 voters');
  await sees('Voters 1 to 2 of 2');
  const { voters } = await api<{ voters: { label: string }[] }>('GET', `/elections/${id}/voters`);
  expect(voters.map(({ label }) => label).sort()).toEqual(['101', '102']);

  await upload(/^Or open a file/, 'next.csv', `${REGISTER}106,Fay Oz,fay@example.org,Lodger\n`);
  await sees('The column “Status” has a new value.');
  expect((await field('Current (2)')).checked).toBe(true);
  await tick('Lodger (1) new');
  await press('Continue');
  await find('button', 'Add 1 voter');

  await press('Change who may vote by the column “Status”');
  await tick('Decanted (1)');
  await press('Continue');
  await find('button', 'Add 2 voters');
});

it('asks for the spelling if the encoding is ambiguous', async () => {
  await open('MS-DOS', new Uint8Array([...'Email;Name\r\nann@example.org;Ann Wei\xe1\r\n'].map((letter) => letter.charCodeAt(0))));
  await sees('Which spelling is right?');
  await press('Weiß');
  await press('Add 1 voter');
  await sees('Ann Weiß');
});
