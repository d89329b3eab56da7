// Correcting a typo, replacing an election, and links that no longer work.
import { waitFor } from '@testing-library/dom';
import { describe, expect, it } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import {
  allByRole,
  answer,
  api,
  arrivesAt,
  cast,
  choose,
  chooseMore,
  closeElection,
  dialogCloses,
  draft,
  draftId,
  draftMeeting,
  emailOf,
  fill,
  finalResult,
  find,
  follow,
  heading,
  openBallot,
  openElection,
  openLink,
  press,
  review,
  saveAndReach,
  sees,
  signIn,
  stored,
  user,
  visit,
  voteFor,
  votingLink,
} from './kit';

const TYPO = { candidates: ['Ada Lovelase', 'Bob'] };
const MENDED = /“Ada Lovelase” should read “Ada Lovelace”/;
const REASON = 'A candidate was missing';
const ANN = [{ email: 'ann@mistakes.example', name: 'Ann' }];

const correct = (id: string) =>
  api('POST', `/elections/${id}/corrections`, { place: 'option', question: 0, option: 0, corrected: 'Ada Lovelace' });

async function announceAndOpen(id: string): Promise<void> {
  await api('POST', `/elections/${id}/publish`, {});
  await api('POST', `/elections/${id}/open`, {});
}

/** Replaces an election, opens the new one, and returns its id. */
async function replace(id: string, options: object = {}): Promise<string> {
  const { id: next } = await api<Election>('POST', `/elections/${id}/replacement`, { reason: REASON, ...options });
  await announceAndOpen(next);
  return next;
}

describe('a correction', () => {
  it('is made on the ballot tab, and the email about it is offered once', async () => {
    const id = await openElection('Misspelt', TYPO);
    await signIn('admin');
    await visit(`/app/admin/${id}/ballot`);
    await press('Correct a typo');
    await choose('Text with the typo', 'Question 1, option: Ada Lovelase');
    await answer('Publish the correction');
    await sees('You have not changed anything yet.');
    await fill('It should read', 'Bob');
    await answer('Publish the correction');
    await sees(/another option of this question has, or had, that name/);
    await fill('It should read', 'Ada Lovelace');
    await answer('Publish the correction');
    await sees(/^Correction to question 1, made on .* Voting had already begun/);
    await press('Tell the voters by email');
    await answer('Send the email');
    await sees(/^An email about this was started/);
    await dialogCloses();
    expect(allByRole('button', 'Tell the voters by email')).toEqual([]);
  });

  it('reaches an open ballot, and follows the voter to the receipt and the result', async () => {
    const id = await openElection('Corrected meanwhile', TYPO);
    await openBallot('alice', id);
    await user.click(await find('radio', 'Ada Lovelase'));
    await correct(id);
    await waitFor(() => expect(document.querySelector('details.more:not([open])')?.textContent).toMatch(MENDED));
    expect(await find('radio', 'Ada Lovelace')).toHaveProperty('checked', true);
    // The ballot has just reappeared, and would take a press for half of a double tap.
    await user.click(await find('radio', 'Bob'));
    await user.click(await find('radio', /^Ada Lovelace/));
    expect(await review()).toMatch(MENDED);
    await sees('Ada Lovelace', '.review-line');
    await cast();
    await sees(MENDED);
    await closeElection(id);
    await finalResult(id);
    await visit(`/app/elections/${id}/result`);
    await sees(MENDED);
    await sees('Elected: Ada Lovelace (corrected from Ada Lovelase).');
  });

  it("of a meeting's vote is on the members' page", async () => {
    const { id } = await draftMeeting({ title: 'Spring meeting', secrecy: 'open' }, ANN);
    await api('POST', `/meetings/${id}/votes`, { contests: [{ title: 'A new rouf', motion: true }], when: 'later' });
    await api('POST', `/elections/${id}/publish`, {});
    await signIn('admin');
    await visit(`/app/admin/meetings/${id}`);
    await chooseMore('Correct a typo');
    await sees('A new rouf', 'dialog');
    await choose('Where is the typo?', 'A new rouf');
    await sees('Question 1: A new rouf', 'dialog');
    await choose('Text with the typo', 'Question 1: A new rouf');
    await fill('It should read', 'A new roof');
    await answer('Publish the correction');
    await dialogCloses();
    await openLink(await votingLink(id));
    await sees(/“A new rouf” should read “A new roof”/);
  });
});

describe('a replacement', () => {
  it('is a draft that says what announcing it will do', async () => {
    const id = await openElection('Somebody forgotten');
    await signIn('admin');
    await visit(`/app/admin/${id}`);
    await chooseMore('Replace this election');
    await answer('Create the draft');
    await sees('Give a reason.');
    await fill('What went wrong?', REASON);
    await answer('Create the draft');
    const next = await draftId();
    await visit(`/app/admin/${next}/edit?step=check`);
    await sees('The earlier election goes on until you announce this one, which cancels it.');
    await press('Announce and invite voters');
    await sees('This also cancels the earlier election.', 'dialog');
    await answer('Go back');
    await dialogCloses();
    await visit(`/app/admin/${id}`);
    await find('link', 'Open the draft');
    await announceAndOpen(next);
    await visit(`/app/admin/${id}`);
    await follow('Open the new election');
    await arrivesAt(`/app/admin/${next}`);
  });

  it('takes an old link to the new ballot, which asks to vote again', async () => {
    const id = await openElection('Held again', {}, ANN);
    const link = await votingLink(id);
    await openLink(link);
    await voteFor('Ada');
    const next = await replace(id);
    await visit(`/app/elections/${id}/receipt`);
    await heading('This election was cancelled');
    await follow('Go to the new election');
    await arrivesAt(`/app/elections/${next}/vote`);

    await openLink(link);
    await arrivesAt(`/app/elections/${next}/vote`);
    await sees(/that ballot does not count\. Please vote again\./);
    await sees(`Reason for the cancellation: ${REASON}`);
    await sees('Somebody may have seen the running totals before voting was stopped.');
    await voteFor('Bob');
    expect((await stored(next)).voted).toBe(1);
  });

  it('leads those who sign in, and stops a link that is no longer accepted', async () => {
    const id = await openElection('With new links', {}, [...ANN, { email: emailOf('bob') }]);
    const link = await votingLink(id);
    const next = await replace(id, { new_links: true });
    await openBallot('bob', id);
    await arrivesAt(`/app/elections/${next}/vote`);
    await openLink(link);
    await sees('This election has its own link');
    await arrivesAt(`/app/elections/${next}`);
  });

  it('is offered after a cancellation, as is an email', async () => {
    const id = await openElection('Called off');
    await api('POST', `/elections/${id}/cancel`, { reason: REASON });
    await signIn('admin');
    await visit(`/app/admin/${id}`);
    await press('Tell the voters by email');
    await answer('Send the email');
    await dialogCloses();
    await press('Replace this election');
    await answer('Create the draft');
    expect((await stored(await draftId())).replaces).toMatchObject({ id, reason: REASON });
  });
});

describe('a dead link', () => {
  it('says that its draft was deleted, but only to its holder', async () => {
    const id = await draft('Never held', {}, ANN);
    const link = await votingLink(id);
    const other = new URL(await votingLink(await draft('Another', {}, ANN))).hash;
    await api('DELETE', `/elections/${id}`);
    await openLink(link);
    await sees('This election did not go ahead');
    await openLink(link.replace(/#.*/, other));
    await sees('This link does not lead to an election');
  });

  it('says that it is cut off, or that the data was erased', async () => {
    const id = await openElection('Long ago', {}, ANN);
    const link = await votingLink(id);
    await openLink(link.slice(0, -3));
    await sees('This link is incomplete or mistyped');
    await closeElection(id);
    await finalResult(id);
    await api('POST', `/elections/${id}/erasure`);
    await openLink(link);
    await sees(/^The voters’ personal data was erased on .* no longer work/);
    await sees(/^If you need help, /);
  });
});

it('a template has the corrected wording, and says which group was erased', async () => {
  const audience = { name: 'Not the treasurer', except: [emailOf('bob')] };
  const id = await openElection('Discharge', { contests: [{ title: 'Discharge the bord?', motion: true, audience }] });
  await api('POST', `/elections/${id}/corrections`, { place: 'question', question: 0, corrected: 'Discharge the board?' });
  await closeElection(id);
  await finalResult(id);
  await api('POST', `/elections/${id}/erasure`);
  await signIn('admin');
  await visit(`/app/admin/new?from=${id}`);
  await sees('Choose again who may answer question 1');
  await sees(/^The group “Not the treasurer” was erased/);
  await saveAndReach('Questions');
  expect((await stored(await draftId())).contests[0]?.title).toBe('Discharge the board?');
});
