// The pages of a server with a partner. The shared gateway has none, so its answers are altered. `tests/browser` has a real pair.
import { expect, it } from 'vitest';
import type { Election, Schemas } from 'voting-sdk/api/types';
import {
  all,
  allByLabel,
  allByRole,
  alter,
  answer,
  closeElection,
  dialogCloses,
  draft,
  draftMeeting,
  emailOf,
  field,
  fill,
  finalResult,
  find,
  follow,
  intercept,
  openElection,
  press,
  sees,
  shownText,
  signIn,
  stored,
  switchLanguage,
  tick,
  toStep,
  untick,
  VOTERS,
  visit,
  voting,
  votingLink,
} from './kit';

const AT = '2030-01-02T03:04:05Z';
const RIVERSIDE = { name: 'Riverside Club', url: 'https://vote.riverside.example' };
const PAGE = `${RIVERSIDE.url}/app/guarded/1`;
const LEVEL = /^Secret, guarded together with Riverside Club/;
const CALM: Schemas['GuardStanding'] = { is_stopped: false, awaits_scrutineer: false, alarms: [] };
const RESTORED: Schemas['GuardAlarm'] = {
  id: 'a1',
  kind: 'restored',
  at: AT,
  detail: '',
  can_accept: true,
  losses: { since: AT, ballots: 2, keys: 0, acts: 0, trustee_steps: 0 },
};

const contact = (isPresent: boolean) => ({ ...RIVERSIDE, is_present: isPresent, has_copy: true });
const serve = (path: string, body: () => object) => intercept('GET', path, () => Response.json(body()));
const refusal = (code: string, detail: string) => Response.json({ code, status: 409, title: code, detail }, { status: 409 });

/** Makes a secret election or meeting look as if the partner held half its key. */
function guard(id: string, changes: Partial<Election> = {}, standing = CALM, isPresent = true): void {
  alter<Election>(`/elections/${id}`, ({ sealing, ...election }) => {
    const [server] = sealing?.trustees ?? [];
    if (!sealing || !server) throw new Error('the election is not secret');
    const partner = { ...server, number: 2, name: `Partner: ${RIVERSIDE.name} (${RIVERSIDE.url})` };
    return { ...election, sealing: { ...sealing, threshold: 2, trustees: [server, partner] }, ...changes };
  });
  serve(`/elections/${id}/partner`, () => ({ partner: contact(isPresent), page: PAGE, standing }));
}

/** Answers a request with a refusal, and returns the bodies that were sent. */
function refuse(method: string, path: string, code: string, detail = ''): object[] {
  const bodies: object[] = [];
  intercept(method, path, async (request) => {
    bodies.push(JSON.parse((await request.text()) || '{}'));
    return refusal(code, detail);
  });
  return bodies;
}

it('compares the words, and accepts losses only once they are read', async () => {
  const pairing: Schemas['Pairing'] = {
    ...RIVERSIDE,
    id: 'p1',
    role: 'home',
    state: 'unconfirmed',
    words: ['apple', 'river', 'stone', 'apple', 'cloud', 'tiger'],
    created_at: AT,
    is_present: true,
    shares_addresses: false,
    elections: [],
  };
  const election = {
    id: 'e1',
    title: 'Board',
    phase: 'open',
    page: PAGE,
    standing: { ...CALM, is_stopped: true, alarms: [RESTORED] },
  };
  serve('/partners', () => ({ pairings: [pairing], can_pair: true, has_copy: false, can_mail: true }));
  intercept('POST', '/partners/p1/confirm', () =>
    Response.json(Object.assign(pairing, { state: 'active', elections: [election] })),
  );
  intercept('POST', '/guarded/e1/alarms/a1/accept', () => {
    election.standing = { ...CALM, alarms: [{ ...RESTORED, accepted_at: AT }] };
    return Response.json(election.standing);
  });
  await signIn('admin');
  await visit('/app/admin');
  await sees('The pairing with Riverside Club is not complete');
  await visit('/app/settings');
  await follow('Partners');
  expect(shownText(await find('list', 'The six words'))).toBe('apple river stone apple cloud tiger');
  await find('link', 'Set up the backup');
  expect(allByRole('button', 'Paste an invitation')).toEqual([]);
  await press('The words match');
  await answer('Confirm the pairing');
  await sees('This server guards the elections of Riverside Club.');

  await press('Accept and go on');
  await sees('2 ballots', 'dialog');
  await answer('Accept publicly');
  await sees('Tick the box to accept.');
  expect(election.standing.is_stopped).toBe(true);
  await tick('I have read this, and accept it');
  await answer('Accept publicly');
  await dialogCloses();
  await sees('The partner’s administrator accepted this');

  election.standing = { ...CALM, is_stopped: true, alarms: [{ ...RESTORED, kind: 'vanished', losses: undefined }] };
  await visit('/app/admin/partners');
  await press('Accept the loss');
  await sees('This server stops waiting for the election.', 'dialog');
  expect(shownText()).not.toContain('beside the result');
  election.standing = { ...CALM, alarms: [{ ...RESTORED, kind: 'vanished', losses: undefined, accepted_at: AT }] };
  await visit('/app/admin/partners');
  await sees('The voting server lost this election');
  expect(all('.chip-open')).toEqual([]);
  election.standing = CALM;

  Object.assign(pairing, { shares_addresses: true, scrutineer: { name: 'Sam', email: 'sam@example.org' } });
  refuse('POST', '/partners/p1/end', 'invalid_pairing', 'this pairing has already ended');
  await visit('/app/admin/partners');
  await press('End the pairing with Riverside Club');
  await sees('including who has objected', 'dialog[open]');
  await answer('End the pairing');
  await sees('This pairing has already ended.');

  pairing.objection_days = 14;
  const sent = refuse('PUT', '/partners/p1', 'invalid_pairing', 'this pairing has ended');
  await visit('/app/admin/partners');
  await sees('Members have 14 days to object');
  await press('Change the scrutineer');
  await fill('Days for objections', '30');
  await answer('Save');
  await sees('This pairing has ended.');
  expect(sent).toEqual([{ scrutineer: pairing.scrutineer, objection_days: 30 }]);
});

it('explains an opened invitation, and forgets its secret', async () => {
  await visit('/app/partner#secret');
  await sees('This link is for your own organisation’s voting server.');
  await find('button', 'Copy the link');
  expect(location.hash).toBe('');
});

it('makes the partner the default of a new election and a new meeting', async () => {
  await signIn('admin');
  await visit('/app/admin/meetings/new');
  expect(shownText()).not.toMatch(/partner/i);

  serve('/partner', () => ({ partner: contact(false) }));
  await visit('/app/admin/new');
  await toStep('Rules');
  expect((await field(LEVEL)).checked).toBe(true);
  await sees('Your partner, Riverside Club, is not responding');

  const sent = refuse('POST', '/meetings', 'no_partner');
  await visit('/app/admin/meetings/new');
  expect(shownText()).not.toMatch(/Trustees for secret votes/);
  await fill('Title', 'Annual meeting');
  await press('Create the meeting');
  await sees('no longer paired with');
  expect(sent).toMatchObject([{ partner: true }]);
});

it('announces in one step, also after an interruption, and says why the partner refuses', async () => {
  const voters = ['a', 'b', 'c'].map((name) => ({ email: `${name}@example.com` }));
  const id = await draft('Interrupted', { secrecy: 'secret' }, voters);
  guard(id, { phase: 'ready' });
  serve('/partner', () => ({ partner: contact(true) }));
  refuse('POST', `/elections/${id}/publish`, 'partner_refuses', 'its copy does not work');
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await sees('The announcement was interrupted');
  expect(shownText()).not.toMatch(/trustee|ceremony/i);
  await follow('Review the election');
  await press('Announce the election');
  await answer('Announce the election');
  await sees('will not guard this at the moment');
  await sees('its copy does not work');
});

it('names the partner to voters, waits for it, and puts its alarms and objections beside the result', async () => {
  const id = await openElection('Guarded', { secrecy: 'secret' });
  guard(id);
  await signIn('alice');
  await visit(`/app/elections/${id}/vote`);
  await sees('Riverside Club holds half the key');
  expect(shownText()).not.toMatch(/trustee|could decrypt/i);

  guard(id, { phase: 'closed', voted: 3 }, CALM, false);
  await visit(`/app/elections/${id}/result`);
  await sees('Waiting for Riverside Club');
  await sees('its server is not responding');

  // A secret election without ballots would be cancelled.
  const counted = await openElection('Counted');
  await closeElection(counted);
  await finalResult(counted);
  const { sealing } = await stored(id);
  alter<Election>(`/elections/${counted}`, (election) => ({ ...election, sealing }));
  guard(counted, {}, { ...CALM, objections: 2, alarms: [{ ...RESTORED, accepted_at: AT }] });
  await visit(`/app/elections/${counted}/result`);
  await sees('2 members have objected');
  await sees('The voting server was restored to an earlier state');
  await sees('Secret ballot. The voting server and its partner, Riverside Club, each held half the key');
  expect((await find('link', 'See what Riverside Club has recorded')).getAttribute('href')).toBe(PAGE);
  await switchLanguage('fr');
  await sees('2 bulletins');
});

it('warns the chair that counting will wait', async () => {
  const { id, post } = await draftMeeting({ title: 'Guarded meeting' }, [{ email: 'a@example.com' }]);
  await post('/open');
  guard(id, {}, CALM, false);
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await sees('Your partner, Riverside Club, is not responding');
  await sees('Voting works as usual, but secret ballots cannot be counted');
});

it('mentions a partner that a secret draft does not use', async () => {
  const id = await draft('Alone', { secrecy: 'secret' });
  serve('/partner', () => ({ partner: contact(true) }));
  await signIn('admin');
  await visit(`/app/admin/${id}/edit`);
  await toStep('Checklist');
  await sees('Your partner, Riverside Club, will not guard this election.');
});

it('says what closing with too few ballots does, who was not told, and what erasing ends', async () => {
  const id = await openElection('Quiet', { secrecy: 'secret' });
  const standing = { ...CALM, awaits_scrutineer: true, objections: 0 };
  guard(id, { paper: 'online-wins' }, standing);
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await sees('the scrutineer named by Riverside Club has not approved');
  await sees('Only whoever operates the server of Riverside Club');
  await press('Close voting');
  await sees('only paper ballots can be counted');

  serve(`/elections/${id}/partner`, () => ({ partner: { ...contact(true), shows_held_results: true }, page: PAGE, standing }));
  await visit(`/app/admin/${id}`);
  await press('Close voting');
  await untick(/Publish the result/);
  await sees('can work out the result before you publish it');

  guard(id, { paper: undefined }, standing);
  await visit(`/app/admin/${id}`);
  await press('Close voting');
  await sees('Closing now cancels the election');
  await sees('You can leave voting open instead.');
  expect(allByLabel(/Publish the result/)).toEqual([]);
  await answer('Close voting');
  await sees('Reason: Nobody voted.');

  await visit(`/app/admin/${id}/result`);
  await sees('Members have not been told');
  expect(shownText()).not.toMatch(/No member has objected/);
  await press('Erase personal data');
  await sees('Riverside Club erases its lists, including who has objected');

  await visit(`/app/elections/${id}/result`);
  await switchLanguage('de');
  await sees('Niemand hat abgestimmt.');
});

it('warns in the editor of a group that proxies could leave to one or two people', async () => {
  const voters = VOTERS.map((person) => ({ email: emailOf(person) }));
  const audience = { name: 'Rowers', except: [emailOf('carol')] };
  const id = await draft('Oars', { contests: [{ title: 'New oars', motion: true, audience }] }, voters);
  const warning = 'With proxies, one or two people might cast all the ballots on this question.';
  await signIn('admin');
  await visit(`/app/admin/${id}/edit?step=check`);
  await sees('Only 2 voters may answer');
  expect(shownText()).not.toContain(warning);

  alter<Schemas['AudienceList']>(`/elections/${id}/audiences`, (list) => ({ ...list, proxy_risks: ['Rowers'] }));
  await visit(`/app/admin/${id}/edit?step=check`);
  await sees(warning);
  await sees('This election may get no result');
});

it('does not offer to close an election whose ballots come from too few people, unless the partner can accept that', async () => {
  const id = await openElection('Few hands', { secrecy: 'secret' });
  voting(['vote', await votingLink(id), '--choice', 'Ada']);
  guard(id, { lacks_voters: true });
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await sees('This election may get no result');
  await press('Close voting');
  await sees('Voting cannot be closed yet', 'dialog');
  expect(shownText()).not.toContain('No more ballots will be accepted');
  expect(allByRole('button', 'Close voting', await find('dialog'))).toEqual([]);

  guard(id, { lacks_voters: true, partner_can_accept: true });
  await visit(`/app/admin/${id}`);
  await sees('your partner will raise an alarm');
  await press('Close voting');
  await sees('unless its administrator accepts the alarm', 'dialog');
  expect(allByRole('button', 'Close voting', await find('dialog'))).toHaveLength(1);
});

it('warns the chair if too few people are behind the ballots, and offers to repeat a cancelled vote', async () => {
  const { id, post } = await draftMeeting({ title: 'Small meeting' }, [{ email: 'a@example.com' }]);
  await post('/open');
  await post('/check-in', { label: 'a@example.com' });
  const vote = await post('/votes', { contests: [{ title: 'Roof', motion: true }] });
  voting(['vote', await votingLink(id), '--choice', 'For']);
  guard(vote.id, { lacks_voters: true });
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await press('Close the vote');
  await sees('Voting cannot be closed yet', 'dialog');
  await sees('Someone who holds proxies counts once');
  expect(allByRole('button', 'Close the vote', await find('dialog'))).toEqual([]);

  await post(`/votes/${vote.id}/cancel`, { reason: 'Too few' });
  await visit(`/app/admin/meetings/${id}`);
  await press('Repeat the vote');
  await press('Open the vote');
  await sees('0 of 1 have voted');
});
