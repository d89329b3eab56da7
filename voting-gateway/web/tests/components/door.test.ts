// The door, the office's proxies, and the attendance list.
import { encode } from 'uqr';
import { expect, inject, it, onTestFinished, vi } from 'vitest';
import type { LateRequest, Schemas, Session } from 'voting-sdk/api/types';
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
  invite,
  press,
  realFetch,
  sees,
  shownText,
  signIn,
  textOf,
  tick,
  toggle,
  visit,
} from './kit';

const { url } = inject('gateway');
const ROLL = 'Number,Name\n1,Una Pell\n2,Ivo Marsh\n3,Kim Lund\n4,Kim Lund\n';
const SEARCH = 'Search by name, number or email';

/** Opens a meeting, and its door. */
async function atDoor(rules: object = {}, roll = ROLL) {
  const { id, post } = await draftMeeting({ title: 'Spring', secrecy: 'open', ...rules }, roll);
  await post('/open');
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}/door`);
  const linkOf = (label: string) => api<Schemas['VotingLink']>('POST', `/elections/${id}/links/hand-out`, { label });
  return { id, post, linkOf };
}

/** Returns a function that posts with a session. */
const postAs =
  ({ access_token: token }: Session) =>
  async (path: string, csv?: string): Promise<void> => {
    const headers = { authorization: `Bearer ${token}`, ...(csv ? { 'content-type': 'text/csv' } : {}) };
    const response = await realFetch(url + path, { method: 'POST', headers, credentials: 'omit', body: csv });
    expect(response.ok, await response.text()).toBe(true);
  };

async function secondOrganiser(): Promise<Session> {
  const person = { email: 'second-at-the-door@example.org', password: 'correct horse battery staple' };
  await invite(person, 'Sam Second', 'admin');
  return api('POST', '/auth/login', person, null);
}

/** Gives the window a camera, but no detector. It sees a QR code, askew and in poor light. */
function showToCamera(text: string) {
  const [side, scale, turn] = [400, 5, 0.3];
  const { data: modules, size } = encode(text, { ecc: 'M', border: 2 });
  const data = new Uint8ClampedArray(side * side * 4);
  for (let at = 0; at < side * side; at += 1) {
    const [x, y] = [(at % side) - side / 2, Math.floor(at / side) - side / 2];
    const [column = 0, row = 0] = [x * Math.cos(turn) - y * Math.sin(turn), x * Math.sin(turn) + y * Math.cos(turn)].map((place) =>
      Math.floor(place / scale + size / 2),
    );
    data.fill(modules[row]?.[column] ? 70 : 170, at * 4, at * 4 + 3)[at * 4 + 3] = 255;
  }
  const stop = vi.fn();
  const stream = { active: true, getTracks: () => [{ stop }] };
  const context = { drawImage: () => undefined, getImageData: () => ({ width: side, height: side, data }) };
  const fakes: [object, string, unknown][] = [
    [navigator, 'mediaDevices', { getUserMedia: async () => stream }],
    [HTMLVideoElement.prototype, 'srcObject', null],
    [HTMLVideoElement.prototype, 'videoWidth', side],
    [HTMLVideoElement.prototype, 'videoHeight', side],
    [HTMLCanvasElement.prototype, 'getContext', () => context],
  ];
  for (const [owner, name, value] of fakes) {
    const real = Object.getOwnPropertyDescriptor(owner, name);
    Object.defineProperty(owner, name, { value, writable: true, configurable: true });
    onTestFinished(() => void (real ? Object.defineProperty(owner, name, real) : Reflect.deleteProperty(owner, name)));
  }
  return stop;
}

const rowsOf = async (table: string): Promise<string[][]> =>
  all('tbody tr', await find('region', table)).map((row) => all('td', row).map(textOf));

it('tells namesakes apart, hands out a code, and scans it without the browser’s detector', async () => {
  const { id, linkOf } = await atDoor();
  const { code } = await linkOf('4');
  await fill(SEARCH, 'kim');
  await sees('Some of these people have the same name.');
  await find('button', 'Check in: Kim Lund (3)');
  await press('Hand out a code: Kim Lund (4)');
  await sees('The audit log will record that you handed it out.');
  expect(shownText()).not.toContain(code);
  await answer('Show the code');
  await sees(code);
  await find('img', 'QR code of the voting link');
  expect((await find('main')).closest('.no-print'), 'only the slip is printed').not.toBeNull();
  await answer('Hide the code');
  await gone(() => allByText(code));
  expect((await find('main')).closest('.no-print')).toBeNull();

  expect('BarcodeDetector' in window).toBe(false);
  const stop = showToCamera(`${url}/vote/${id}#${code}`);
  await visit(`/app/admin/meetings/${id}/door`);
  await press('Use the camera');
  await sees('Kim Lund is checked in.', '[role=log]');
  await sees('No. 4', '[role=log]');
  await find('button', 'Check out: Kim Lund (4)');
  await press('Turn the camera off');
  await eventually(() => expect(stop).toHaveBeenCalled());
});

it('asks to add a missing member, and checks them in once another organiser has approved', async () => {
  const second = postAs(await secondOrganiser());
  const { id } = await atDoor({}, 'Number,Name,Weight\n1,Una Pell,0.125\n2,Ivo Marsh,3\n');
  await fill(SEARCH, 'Ann "Nan" Lee, Jr');
  await sees('Nobody found.');
  await press('Ask to add a missing member');
  await sees('A second organiser has to approve this.');
  expect((await field('Full name')).value).toBe('Ann "Nan" Lee, Jr');
  await answer('Request approval');
  await sees('Fill this in.');
  await fill('Member number or email', '2');
  await fill('Number of votes', '1.125');
  await answer('Request approval');
  await sees('someone on the roll already has it');
  await fill('Member number or email', '17');
  await answer('Request approval');
  await sees('Another organiser has to approve this.');
  const { requests } = await api<{ requests: LateRequest[] }>('GET', `/elections/${id}/late-voters`);
  expect(requests).toMatchObject([{ voters: [{ label: '17', name: 'Ann "Nan" Lee, Jr', weight: 1_125 }] }]);
  await second(`/elections/${id}/late-voters/1/agree`);
  const card = (await sees('is now on the roll')).closest<HTMLElement>('.card') ?? undefined;
  await press(/^Check in: Ann/, card);
  await sees('1 of 3 members present.');

  await second(`/elections/${id}/late-voters?reason=Forgotten`, 'number,name\n18,Bo Berg\n');
  await visit(`/app/admin/meetings/${id}`);
  expect((await sees('wants to add a voter')).closest('details')).toBeNull();
  await sees('Bo Berg · No. 18 · Votes: 1');
  await press('Approve and add');
  await sees('The voter is on the roll');
});

it('keeps track of every holder, through an adjournment', async () => {
  const { id, post, linkOf } = await atDoor({ proxies: { most_held: 2 }, rules: { outside_holders: true } });
  await toggle('Holders who are not members');
  await press('Add someone who is not a member');
  await fill('Full name', 'Lex Law');
  await answer('Add');
  await dialogCloses();
  await toggle('Let members give their proxy to the chair');
  await fill('Who chairs the meeting?', 'ivo');
  await press('Ivo Marsh (2)');
  await press('Name as the chair');
  await sees('Ivo Marsh (2) takes proxies as the chair', 'summary');

  await api('POST', `/elections/${id}/proxies`, { member: '1', holder: '4' });
  const holder = await api<Session>('POST', '/auth/link', { election_id: id, code: (await linkOf('4')).code }, null);
  await postAs(holder)(`/elections/${id}/me/proxies/1/decline`);
  await press('Check in: Ivo Marsh');
  await sees('Kim Lund (4) declined the proxy of Una Pell (1).');
  await toggle('Record a written proxy');
  await fill('Member who grants it', 'una');
  await press('Una Pell (1)');
  await fill('Person who holds it', 'lex');
  await press(/^Lex Law \(R-/);
  await press('Record the proxy');
  await sees(/^Lex Law \(R-.+\) holds the proxy of Una Pell \(1\)/);
  await gone(() => allByText('declined the proxy'));
  await fill(SEARCH, 'law');
  await sees(/^1 proxy holder who is not a member/);
  await press('Check in: Lex Law');
  await sees('1 more represented by proxy.');

  await post('/adjourn', { to: '2099-01-01T18:00:00Z' });
  await sees(/^The meeting is adjourned until .*2099/);
  expect([...allByRole('button', /^Check (in|out)/), ...allByText('members present')]).toEqual([]);

  await visit(`/app/meetings/${id}/attendance`);
  await sees('with 1 member present and 1 represented by proxy.');
  expect(await rowsOf('Attendance list')).toEqual([
    ['Ivo Marsh', '2', '', 'Attended'],
    ['Una Pell', '1', 'Lex Law Formerly: Kim Lund (4)', 'Represented by proxy'],
  ]);
  expect(await rowsOf('Proxy holders who are not members')).toEqual([['Lex Law', 'Una Pell', 'Attended']]);
  await tick('Include times of arrival and departure');
  const [ivo, una] = (await rowsOf('Attendance list')).map((row) => row.at(-1));
  expect(ivo).toMatch(/Arrived\* .*Present until the adjournment$/);
  expect(una).toMatch(/Granted a proxy to Kim Lund \(4\).*Kim Lund \(4\) declined the proxy.*Granted a proxy to Lex Law/);
});
