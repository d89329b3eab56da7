// Writing the questions, and reading the whole ballot before it is announced.
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import type { Contest, Schemas } from 'voting-sdk/api/types';
import {
  all,
  allByLabel,
  allByText,
  answer,
  api,
  arrivesAt,
  choose,
  draft,
  draftId,
  eventually,
  field,
  fill,
  find,
  follow,
  heading,
  intercept,
  openRule,
  options,
  press,
  saveAndReach,
  sees,
  shownText,
  signIn,
  stored,
  toggle,
  toStep,
  user,
  visit,
} from './kit';

beforeEach(() => signIn('admin'));

const BOARD = ['Ada Lovelace', 'Grace Hopper', 'Jörg Müller', 'Ann Lee', 'Ben Lee', 'Zoë Okafor'];
/** Pictures of one pixel, each in a colour of its own. */
const PIXELS = [
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGM4wcAAAAJcAMlDyBJGAAAAAElFTkSuQmCC',
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGNgOMEAAAGUAMlBGJ3rAAAAAElFTkSuQmCC',
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGNgYDgBAADMAMkncsFaAAAAAElFTkSuQmCC',
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGM4cYIBAAPsAZGMvwLmAAAAAElFTkSuQmCC',
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGNgOHECAAJcAZHdB/PRAAAAAElFTkSuQmCC',
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGM4wXACAAMkAZGwgErnAAAAAElFTkSuQmCC',
];
const photo = (name: string, at: number): File =>
  new File([Uint8Array.from(atob(PIXELS[at] ?? ''), (byte) => byte.charCodeAt(0))], name, { type: 'image/png' });

const choosePhotos = (files: File[]): Promise<void> => user.upload(all('input[type=file][multiple]')[0] as HTMLElement, files);
const photosOf = ({ options: names, presentations }: Contest) =>
  names.map((_, place) => presentations?.find(({ option }) => option === place)?.photo);
const focused = (id: string): Promise<void> => eventually(() => expect(document.activeElement?.id).toBe(id));

/** Records the hashes under which the gateway stores uploads. */
function uploads(): string[] {
  const hashes: string[] = [];
  intercept('POST', '/files', async (request, send) => {
    const response = await send(request);
    if (!response.ok) return response;
    const file = await response.json();
    hashes.push(file.sha256);
    return Response.json(file);
  });
  return hashes;
}

/** Counts clicks, also into fields, the Enter key, and the confirmation of a choice of files. */
function countPresses(): () => number {
  let presses = 0;
  const counting = new AbortController();
  const count = (type: string, isPress: (event: Event) => boolean): void =>
    document.addEventListener(type, (event) => void (isPress(event) && presses++), { capture: true, signal: counting.signal });
  const isPicker = ({ target }: Event): boolean => (target as HTMLInputElement).type === 'file';
  count('pointerdown', (event) => !isPicker(event));
  count('keydown', (event) => (event as KeyboardEvent).key === 'Enter');
  count('change', isPicker);
  onTestFinished(() => counting.abort());
  return () => presses;
}

it('takes 20 presses for a board of six with photos, from "New election" to the invitations', async () => {
  await api('POST', '/members', 'Name,E-mail\nAnn,ann@example.org\nBen,ben@example.org\nCem,cem@example.org\n');
  onTestFinished(() => api('DELETE', '/members'));
  const hashes = uploads();
  const type = async (label: string, text: string): Promise<void> => {
    await user.click(await field(label));
    await fill(label, text);
  };
  await visit('/app/admin/elections');
  const presses = countPresses();

  await follow('New election');
  await type('Title', 'Board of six');
  await user.click(await find('radio', /Several seats/));
  await press('Continue');
  await type('The question', 'Who shall be on the board?');
  await type('Seats', '4');
  await user.click(await field('Candidate 1'));
  for (const [place, name] of BOARD.entries()) {
    if (place > 0) await user.keyboard('{Enter}');
    await user.paste(name);
  }
  await press('Add photos');
  await choosePhotos(['ann-lee.png', 'hopper.png', 'IMG_7.png', 'lee.png', 'mueller.png', 'zoe.png'].map(photo));
  await sees('5 photos were matched by file name. 1 photo was placed in order');
  for (const step of ['Dates', 'Voters', 'Rules', 'Checklist']) await saveAndReach(step);
  const id = await draftId();
  await press('Announce and invite voters');
  await answer('Send 3 invitations');
  await arrivesAt(`/app/admin/${id}`);

  expect(presses()).toBe(20);
  const { phase, contests } = await stored(id);
  const board = contests[0] as Contest;
  expect([phase, board.seats, board.max, board.options.map(({ name }) => name)]).toEqual(['scheduled', 4, 4, BOARD]);
  expect(new Set(hashes).size).toBe(6);
  expect(photosOf(board)).toEqual([2, 1, 4, 0, 3, 5].map((file) => hashes[file]));
  expect((await api<{ mailings: unknown[] }>('GET', `/elections/${id}/mailings`)).mailings).toHaveLength(1);
});

it('swaps two photos with one choice, and keeps the order when a file is refused', async () => {
  const id = await draft('Photos', { candidates: ['Ada', 'Bob', 'Eve'] });
  const hashes = uploads();
  await visit(`/app/admin/${id}/edit?step=questions`);
  await find('button', 'Add photos');
  await choosePhotos([photo('3.png', 1), new File(['no picture'], '2.png', { type: 'image/png' }), photo('1.png', 0)]);
  await find('alert', undefined, await find('group', 'Who is in each photo?'));
  await choose('1.png', 'Eve');
  await saveAndReach('Dates');
  expect(photosOf((await stored(id)).contests[0] as Contest)).toEqual([hashes[1], undefined, hashes[0]]);
});

const WORDING = 'The club buys the boathouse.\nIt pays from the reserve.';
const TWO = [
  {
    title: 'Board',
    method: 'plurality',
    seats: 2,
    max: 2,
    options: [{ name: 'Ada', description: 'Since 2020' }, ...options('Bob', 'Eve')],
  },
  { title: 'Boathouse', motion: true, text: WORDING },
];

it('shows one question at a time beside its preview, and leads to an error in a folded one', async () => {
  await visit(`/app/admin/${await draft('Folded', { contests: TWO })}/edit?step=questions`);
  expect(shownText(await find('main'))).not.toMatch(/option/i);
  expect(allByLabel('Title of the motion')).toHaveLength(0);
  await fill('Candidate 3', 'Ivo');
  await find('checkbox', 'Ivo', await find('region', 'Preview'));
  await openRule('Number of choices');
  await fill('How many may each voter choose?', '9');

  await press(/^Edit question 2: Boathouse Motion/);
  await focused('contests[1].title');
  await sees('It pays from the reserve.', await find('region', 'Preview'));
  expect(allByLabel('Candidate 1')).toHaveLength(0);
  await press(/^Question 1: Voters can choose from 1 to 3 candidates/);
  await focused('contests[0].max');
  await field('How many may each voter choose?');

  await press(/^Edit question 2/);
  await press('Edit question 1: Board Needs attention');
  await focused('contests[0].max');
});

it('keeps a question open while its photo is on the way', async () => {
  await visit(`/app/admin/${await draft('Slow', { contests: TWO })}/edit?step=questions`);
  let arrive = (): void => undefined;
  const held = new Promise<void>((resolve) => (arrive = resolve));
  intercept('POST', '/files', (request, send) => held.then(() => send(request)));
  await find('button', 'Add photos');
  await choosePhotos([photo('bob.png', 0)]);
  await sees('Uploading 1 of 1');
  await press(/^Edit question 2/);
  await sees('Please wait until the upload has finished.');
  arrive();
  await find('img', 'Photo of Bob', await find('region', 'Preview'));
});

it('offers ranking for one post, and knows it again', async () => {
  const id = await draft('Ranked chair');
  await visit(`/app/admin/${id}/edit?step=questions`);
  await choose('What voters do', 'Rank them');
  await sees('Select your first choice', await find('region', 'Preview'));
  await saveAndReach('Dates');
  expect((await stored(id)).contests[0]).toMatchObject({ method: 'instant-runoff', seats: 1, max: 2 });
  await visit(`/app/admin/${id}/edit?step=questions`);
  expect([(await field('Kind of vote')).value, (await field('What voters do')).value]).toEqual(['post', 'rank']);
});

it('ends with every word that voters will read, and leads from each to its field', async () => {
  const { sha256 } = await api<Schemas['StoredFile']>('POST', '/files?kind=statement', 'More training for beginners.');
  const contests = [{ ...TWO[0], presentations: [{ option: 1, statement: sha256 }] }, TWO[1]];
  const id = await draft('Every word', { description: 'For all members', contests });
  await visit(`/app/admin/${id}/edit?step=check`);
  await toggle('Offer the ballot in other languages');
  await user.click(await find('checkbox', 'Deutsch'));
  await fill('Boathouse', 'Bootshaus', await find('group', 'Deutsch'));
  await toggle('Offer the ballot in other languages');

  await sees('More training for beginners.');
  expect(shownText(await find('region', '1. Board'))).toMatch(
    /Choose up to 2\. Most votes win, 2 seats\..*Ada Since 2020 Bob Statement: More training.* Eve/,
  );
  expect(shownText(await find('region', '2. Boathouse'))).toMatch(
    /Deutsch ?: Bootshaus.*The club buys the boathouse\. It pays from the reserve\..*For Against Abstain/,
  );
  expect(allByText('For all members', all('.words')[0])).toHaveLength(1);
  await press('Change: Translations');
  await field('The election is written in');

  await press('Change question 2: Wording');
  await heading('Questions');
  await focused('contests[1].text');
  await toStep('Checklist');
  await press('Change question 1: Instructions');
  await focused('contests[0].seats');

  await visit(`/app/admin/${id}/ballot`);
  await sees('Deutsch: Bootshaus');
  await press('Change question 2: Title');
  await focused('contests[1].title');
});
