// One member: their entry in the list, their card, and how they get their links again.
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import {
  allByRole,
  allByText,
  answer,
  api,
  arrivesAt,
  draft,
  eventually,
  fill,
  find,
  follow,
  gone,
  heading,
  intercept,
  openElection,
  press,
  sees,
  shownText,
  signIn,
  signOut,
  upload,
  visit,
} from './kit';

const LIST = 'Member no,Name,Email,Section\n1,Ann Lee,ann@members.example,Rowing\n2,Ben Ott,,Chess\n';

let id: string;
/** Other files' elections are on the card too. */
let title: string;

const part = () => find('region', title);
const member = (label: string) => api<Schemas['MemberRecord']>('GET', `/members/${encodeURIComponent(label)}`);
const mailsTo = async (address: string): Promise<number> =>
  (await api<Schemas['OutboxList']>('GET', '/outbox')).mails.filter(({ to, subject }) => to === address && subject.includes(title))
    .length;

async function invite(): Promise<void> {
  await api('POST', `/elections/${id}/mailings`, { kind: 'invitation' });
  await eventually(async () => expect(await mailsTo('ann@members.example')).toBe(1));
}

beforeEach(async ({ task }) => {
  title = `Committee ${task.id}`;
  await api('POST', '/members?group_by=Section', LIST);
  id = await draft(title, { timing: 'officer' }, [{ email: 'guest@members.example' }]);
  await api('POST', `/elections/${id}/roll/fill`, { members: [] });
  for (const step of ['publish', 'open']) await api('POST', `/elections/${id}/${step}`, {});
  await signIn('admin');
});
afterEach(async () => {
  await api('DELETE', '/members');
  await api('POST', `/elections/${id}/cancel`, { reason: 'Done' });
});

it('sends one link again, shows the code, prints the letter, and says who did', async () => {
  await invite();
  await openElection('Not for Ann');
  await visit('/app/members');
  await follow('Ann Lee');
  const fold = (await sees(/^Not on the roll of \d+ other election/)).closest('details');
  expect([fold?.open, fold?.contains(await part())]).toEqual([false, false]);
  await sees('Invitation: sent to ann@members.example', await part());
  await press('Send again', await part());
  await sees('The link is on its way to ann@members.example.');
  await eventually(async () => expect(await mailsTo('ann@members.example')).toBe(2));

  const { links } = await api<Schemas['VotingLinkPage']>('GET', `/elections/${id}/links`);
  const code = links.find(({ name }) => name === 'Ann Lee')?.code ?? '';
  expect(shownText()).not.toContain(code);
  await press('Show the code', await part());
  await sees(code);
  await find('img', 'QR code of the voting link');
  await press('Hide the code');
  await gone(() => allByText(code));
  await press('Print one letter', await part());
  await sees(code, await find('article', 'Letter to Ann Lee'));
  await sees(/^If you have any questions, contact \w/);
  await follow('Back to the card');
  await sees('printed the letter');
  expect(shownText(), 'dates are written as on other pages').not.toMatch(/\d+\/\d+\/\d{4}/);
  await sees('showed the code');
  await sees('in the audit log, look for “voter ');
});

it('adds a missing member to the list, and asks to add them to the election', async () => {
  await visit('/app/members');
  await press('Add a member');
  await fill('Name', 'Cleo Oz');
  await answer('Add the member');
  await sees('Enter a member number or an email address.');
  await fill('Member number', '1');
  await answer('Add the member');
  await sees('This belongs to another member');
  await fill('Member number', '2019/5%');
  await fill('Email address', 'cleo@members');
  await answer('Add the member');
  await sees('Enter an email address such as');
  await fill('Email address', 'cleo@members.example');
  await fill('Section', 'Rowing; Tennis');
  await answer('Add the member');
  await heading('Cleo Oz');
  expect((await member('2019/5%')).groups.map(({ value }) => value)).toEqual(['Rowing', 'Tennis']);
  await press('Add to the roll', await part());
  await press('Request approval');
  await sees('has asked to add them', await part());

  await visit('/app/members?import');
  await upload(/^Or open a file/, 'members.csv', LIST);
  await sees('This file undoes what was changed here for 1 member');
});

it('names the next holder of a number before the election takes their address', async () => {
  await api('PUT', '/members/1', { name: 'Zoe Yu', email: 'zoe@members.example' });
  await visit('/app/members/1');
  await sees('The member list has another name too: Zoe Yu.', await part());
  await press('Use the new address', await part());
  await sees('Emails go to zoe@members.example.', await part());
  await sees('They have no working link yet.', await part());
});

it('offers the name alone if the election has taken the next holder’s address already', async () => {
  await api('PUT', '/members/1', { name: (await member('1')).name, email: 'zoe@members.example' });
  await visit('/app/members/1');
  await press('Use the new address', await part());
  await sees('Emails go to zoe@members.example.', await part());

  await api('PUT', '/members/1', { name: 'Zoe Yu', email: 'zoe@members.example' });
  await visit('/app/members/1');
  await sees('The member list has another name: Zoe Yu.', await part());
  await press('Use the new name', await part());
  await sees('They have no working link yet.', await part());
});

it('offers a changed address to the election, and keeps what somebody else changed meanwhile', async () => {
  await visit('/app/members/1');
  await press('Edit');
  await fill('Email address', 'lee@members.example');
  await fill('Member number', '10');
  await api('PUT', '/members/1', { name: 'Ann Lee-Roe', email: 'ann@members.example' });
  await answer('Save');
  await sees('Somebody else changed it at the same time');
  await heading('Ann Lee-Roe');
  await answer('Save');
  await arrivesAt('/app/members/10');
  expect(await member('10')).toMatchObject({ name: 'Ann Lee-Roe', email: 'lee@members.example' });
  await press('Use the new address', await part());
  await sees('Emails go to lee@members.example.', await part());

  await press('Replace the link', await part());
  await sees('will stop working at once', await part());
  await press('Replace the link', await part());
  await sees('They have no working link yet.', await part());
  await press('Send the new link', await part());
  await gone(() => allByText('They have no working link yet.'));

  await press('Edit');
  await answer('Remove from the list');
  await sees('They stay on the roll');
  await answer('Remove from the list');
  await sees('Members 1 to 1 of 1');
});

it('opens the card of a voter who is in no member list from the roll, and corrects their address', async () => {
  await visit(`/app/admin/${id}/voters`);
  await press('Change guest@members.example');
  await sees('Nothing has been sent to them yet.');
  await answer('Correct the address');
  expect(allByRole('checkbox', 'Change it in the member list too')).toHaveLength(0);
  await fill('Email address', 'visitor@members.example');
  await answer('Save and send the link');
  await eventually(async () => expect(await mailsTo('visitor@members.example')).toBe(1));
  await sees('Emails go to visitor@members.example.');
});

it('offers a new link when an address that was mailed changes, on the card and in the roll', async () => {
  await invite();
  await visit(`/app/admin/${id}/voters`);
  await press('Change Ann Lee');
  await answer('Correct the address');
  await fill('Email address', 'lee@members.example');
  expect(await find('checkbox', /^Replace their link too/)).toHaveProperty('checked', true);
  await answer('Cancel');

  await answer('Edit the details');
  await fill('Email address', 'lee@members.example');
  await answer('Save');
  await sees('Their link was emailed to ann@members.example, and still works there.');
  await sees('1 link was emailed to an old address');
  await answer('Give them a new link');
  await answer('Replace the link');
  await sees('They have no working link yet.');
  await gone(() => allByText(/still works/));
});

it('says that a replaced link leaves its ballot standing, and what helps', async () => {
  const card = await api<Schemas['MemberCard']>('GET', `/members/1/card?election=${id}`);
  const used = {
    has_voted: true,
    has_given_proxy: true,
    holds_proxies: true,
    has_attended: true,
    has_voted_on_paper: true,
    has_voted_as_proxy: false,
    is_tied_to_device: false,
    remedy: 'paper',
  };
  const elections = card.elections.map((one) => ({ ...one, voter: { ...one.voter, link_use: used } }));
  intercept('GET', '/members/1/card', async () => Response.json({ ...card, elections }));
  await visit('/app/members/1');
  await press('Replace the link', await part());
  await sees('it still counts. If it was not theirs, have them vote on paper.');
  await sees('they can take it back with the new link');
  await sees('They are marked as having voted on paper');
  await sees('They have been checked in.');
  await sees('They hold proxies for other members, and anyone with the new link can use them.');
});

it('does not call a draft ready while the member list has another address', async () => {
  const next = await draft(`Next ${title}`, { timing: 'officer' }, [{ email: 'guest@members.example' }]);
  await api('POST', `/elections/${next}/roll/fill`, { members: [] });
  await api('PUT', '/members/1', { name: 'Ann Lee', email: 'lee@members.example' });
  await visit(`/app/admin/${next}/edit?step=check`);
  await sees('ann@members.example → lee@members.example');
  expect(shownText()).not.toContain('Everything is ready');
  await press('Use the member list’s details');
  await sees('Everything is ready');
  await api('DELETE', `/elections/${next}`);
});

it('says before a roll is filled that an entry passes to another person', async () => {
  const next = await draft(`Next ${title}`, { timing: 'officer' }, [{ email: 'guest@members.example' }]);
  await api('POST', `/elections/${next}/roll/fill`, { members: [] });
  await api('PUT', '/members/1', { name: 'Di Ng', email: 'di@members.example' });
  await visit(`/app/admin/${next}/edit?step=voters`);
  await sees('1 voter gets a new link');
  await api('DELETE', `/elections/${next}`);
});

it('does not call a draft ready while a letter has gone to another name', async () => {
  const next = await draft(`Next ${title}`, { timing: 'officer' }, [{ email: 'guest@members.example' }]);
  const none = { count: 0, first: [] };
  const renamed = { count: 1, first: [{ label: '2', name: 'Jo Ray', facts: [] }] };
  intercept('GET', `/elections/${next}/addresses`, async () => Response.json({ outdated: none, mailed_elsewhere: none, renamed }));
  await visit(`/app/admin/${next}/edit?step=check`);
  await sees('1 voter has a new name, but the same link');
  expect(shownText()).not.toContain('Everything is ready');
  await api('DELETE', `/elections/${next}`);
});

it('mails a lost code from the home page, or says whom to ask', async () => {
  await invite();
  signOut();
  await visit('/app/elections');
  await follow('I have lost my code');
  await fill('Email address', 'ann@members.example');
  await press('Send me my link');
  await sees('If ann@members.example is on a list of voters');
  await eventually(async () => expect(await mailsTo('ann@members.example')).toBe(2));

  intercept('POST', '/auth/lost-code', async () =>
    Response.json(
      { code: 'no_mail_server', status: 409 },
      { status: 409, headers: { 'content-type': 'application/problem+json' } },
    ),
  );
  await press('Send me my link');
  await sees('This service cannot send emails');
  await sees('For help, ');
});
