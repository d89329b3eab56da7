// Drafts that could be lost: by leaving the wizard, or to another administrator.
import { beforeEach, describe, expect, it } from 'vitest';
import {
  all,
  answer,
  api,
  arrivesAt,
  definition,
  dialogCloses,
  draft,
  emailOf,
  field,
  fill,
  find,
  follow,
  heading,
  press,
  sees,
  signIn,
  stored,
  toggleMenu,
  toStep,
  user,
  visit,
} from './kit';

beforeEach(() => signIn('admin'));

it('the wizard asks at links, shortcuts and signing out', async () => {
  await visit('/app/elections');
  await follow('Today', all('.nav-inline')[0]);
  await follow('New election');
  await fill('Title', 'Unsaved');
  const [navigation] = all('.nav-inline');
  await follow('Settings', navigation);
  await answer('Stay here');
  await user.click(await heading('Basics'));
  await user.keyboard('ge');
  await answer('Stay here');
  await toggleMenu();
  await press('Sign out');
  await answer('Stay here');
  expect((await field('Title')).value).toBe('Unsaved');
  await follow('Settings', navigation);
  await answer('Leave without saving');
  await heading('Settings');
});

describe('two administrators on one draft', () => {
  const roll = [{ email: emailOf('alice') }];
  const conflict = () => find('dialog', 'Somebody else has changed this draft');

  /** Opens a draft, lets somebody else replace it, and then tries to save a new title. */
  async function retitle(title: string, mine: string, theirs: object): Promise<string> {
    const id = await draft(title);
    await visit(`/app/admin/${id}/edit`);
    await heading('Basics');
    await api('PUT', `/elections/${id}`, theirs);
    await fill('Title', mine);
    await press('Save and continue');
    return id;
  }

  async function overtaken(title: string): Promise<string> {
    const id = await retitle(title, `${title} of mine`, definition(`${title} of theirs`));
    await conflict();
    expect((await stored(id)).title).toBe(`${title} of theirs`);
    return id;
  }

  it('both are kept where they have changed different things', async () => {
    const id = await retitle('Ward', 'Ward 2030', definition('Ward', { description: 'For everyone' }));
    await sees('It is saved with their changes and yours.');
    await heading('Questions');
    expect(await stored(id)).toMatchObject({ title: 'Ward 2030', description: 'For everyone' });
  });

  it('mine is kept, over theirs', async () => {
    const id = await overtaken('Board');
    await answer('Keep mine');
    await dialogCloses();
    await sees('Draft saved');
    expect((await stored(id)).title).toBe('Board of mine');
  });

  it('what somebody else has changed is not published unseen', async () => {
    const id = await draft('Statutes', {}, roll);
    await visit(`/app/admin/${id}/edit?step=check`);
    await heading('Checklist');
    await api('PUT', `/elections/${id}`, definition('Statutes of theirs'));
    await press('Announce the election');
    await answer('Announce the election');
    await conflict();
    expect((await stored(id)).phase).toBe('draft');
    await answer('Review the changes');
    await dialogCloses();
    await press('Announce the election');
    await answer('Announce the election');
    await arrivesAt(`/app/admin/${id}`);
    expect(await stored(id)).toMatchObject({ title: 'Statutes of theirs', phase: 'scheduled' });
  });

  it('what was typed stays where somebody else has published the draft', async () => {
    const id = await overtaken('Motion');
    await api('POST', `/elections/${id}/voters`, { voters: roll });
    await api('POST', `/elections/${id}/publish`, {});
    await answer('Keep mine');
    await find('dialog', 'Somebody else has announced this election');
    await answer('Stay here');
    expect((await field('Title')).value).toBe('Motion of mine');
    await press('Save and continue');
    await answer('Go to the election');
    await arrivesAt(`/app/admin/${id}`);
    expect((await stored(id)).title).toBe('Motion of theirs');
  });

  it("a stale editor does not undo another organiser's exception", async () => {
    const allBut = (email: string) => ({
      timing: 'officer',
      start_date: undefined,
      end_date: undefined,
      contests: [{ title: 'Discharge?', motion: true, audience: { name: 'Members', except: [email] } }],
    });
    const voters = ['ann', 'ben', 'cleo', 'dan'].map((name) => ({ email: `${name}@example.org` }));
    const id = await draft('Discharge', allBut('ann@example.org'), voters);
    await visit(`/app/admin/${id}/edit`);
    await fill('Title', 'Discharge of the board');
    await api('PUT', `/elections/${id}`, definition('Discharge', allBut('ben@example.org')));
    await toStep('Voters');
    expect((await stored(id)).title).toBe('Discharge of the board');
    expect(await api('GET', `/elections/${id}/audiences`)).toMatchObject({ contests: [{ except: ['ben@example.org'] }] });
  });
});
