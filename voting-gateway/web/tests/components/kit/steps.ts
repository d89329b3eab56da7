/** Steps through the wizard, the organiser's frame and the ballot that many tests take. */
import { signIn, signOut, visit } from './app';
import type { Person } from './gateway';
import { allByRole, arrivesAt, find, follow, heading, press, sees, settled, shownText, tick, user } from './page';

export async function toStep(name: string): Promise<void> {
  await press(new RegExp(name), await find('navigation', 'Setup steps'));
  await heading(name);
}

export async function saveAndReach(step: string): Promise<void> {
  await press('Save and continue');
  await heading(step);
}

/** Waits until the wizard has stored its draft, and returns the id. */
export async function draftId(): Promise<string> {
  await arrivesAt(/^\/app\/admin\/[0-9a-f]+\/edit/);
  return location.pathname.split('/')[3] as string;
}

/** Opens a rule of the unfolded question, and adds it if the question does not have it. */
export async function openRule(name: string): Promise<void> {
  await find('button', 'Add a rule');
  if (allByRole('button', `Change ${name}`).length > 0) return press(`Change ${name}`);
  await press('Add a rule');
  await press(name, await find('group', 'Add a rule'));
}

/** Opens a tab of an election or a meeting. */
export async function openTab(name: string): Promise<void> {
  await follow(name, await find('navigation', /^Pages of /));
  await sees(name, '.tabs [aria-current]');
  await settled();
}

/** Chooses an item of the More menu. */
export async function chooseMore(name: string): Promise<void> {
  await user.click(await sees('More', '.more-button'));
  await user.click(await sees(name, '.more-panel'));
}

export async function openBallot(person: Person, id: string): Promise<void> {
  await signIn(person);
  await visit(`/app/elections/${id}/vote`);
}

/** Signs out, and opens a whole address, such as a voting link. */
export function openLink(link: string, query = ''): Promise<void> {
  const { pathname, hash } = new URL(link);
  signOut();
  return visit(pathname + query + hash);
}

/** Continues from the last question, and returns the text of the review. */
export async function review(): Promise<string> {
  await press('Continue');
  await heading('Check your vote before you cast it');
  await find('button', 'Cast my vote');
  return shownText(await find('main'));
}

/** Casts the reviewed ballot, and waits for its verified receipt. A secret ballot needs a worker, and so a browser. */
export async function cast(): Promise<void> {
  await press('Cast my vote');
  await arrivesAt(/\/receipt$/);
  await heading('You have voted');
  await sees('This browser has checked the proof');
}

/** Makes a choice on the open ballot, and casts it. */
export async function voteFor(name: string): Promise<void> {
  await tick(name);
  await review();
  await cast();
}
