// A whole evening: chair, door, projector and four phones in real pages, beside a crowd that uses the Rust client. Every result
// must equal the count from a register that the test keeps apart, on the pages and in all three verifiers.
//
//   VOTING_MEETING_MEMBERS  the size of the crowd, a multiple of 10 from 20 up (default: 20; `make soak` has 300)
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { startCrowd } from './crowd.mjs';
import { openTab } from './desk.mjs';
import { closeWindows, openSharedPage, test } from './fixtures.mjs';
import { addAdministrator, applicationAt, button, freePort, PEOPLE, runVoting, startOn, startSession, WEB } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { barsIn, confirm, PHONE, press, recordProxy, region, shows, unfoldFloor } from './meeting.mjs';
import { officeAt } from './office.mjs';
import { Register } from './register.mjs';

const SIZE = Number(process.env.VOTING_MEETING_MEMBERS ?? 20);
const PYTHON_VERIFIER = join(WEB, '../../voting-core/tests/peer/verify_bundle.py');
/** A page may have to wait for the ballots of the whole crowd, while other tests share the machine. */
const PATIENCE_MS = 120_000;
const HELPER = { email: 'door@example.org', password: 'correct horse battery staple' };
const [SIMPLE, TWO_THIRDS, OF_PRESENT] = [
  'More than half of the votes cast',
  'Two thirds of the votes cast',
  'More than half of the members present',
];

const person = (name, weight) => ({ name, weight, email: `${name.toLowerCase().replace(' ', '')}@example.org` });
/** The crowd moves in ten groups. A member's number ends in that of their group. */
const CROWD = Array.from({ length: SIZE }, (_, at) => person(`Member ${String(at).padStart(4, '0')}`, 1 + (at % 3)));
const groups = (...numbers) => CROWD.filter((_, at) => numbers.includes(at % 10));
const ON_PHONES = [person('Pia', 1), person('Quinn', 2), person('Rosa', 3), person('Sam', 1)];
const [PIA, QUINN, ROSA, SAM] = ON_PHONES;
/** He stays away, and sends a written proxy. */
const WALTER = person('Walter', 2);
/** These show their code at the door. */
const AT_THE_DOOR = new Set(groups(3));

const register = new Register([...CROWD, ...ON_PHONES, WALTER]);
/** The votes so far, with their ballots and their count. */
const held = [];
const phones = new Map();
const folder = temporaryFolder('evening');
const data = join(folder, 'data');
let port, gateway, app, crowd, office, id, links, chair, door, screen;

async function newPage(options) {
  // Seven pages that animate would cost more than the votes.
  const page = await openSharedPage(app.url, { reducedMotion: 'reduce', ...options });
  page.setDefaultTimeout(PATIENCE_MS);
  return page;
}

test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  port = await freePort();
  gateway = await startOn(data, port);
  [app, crowd, office] = await Promise.all([applicationAt(gateway.url), startCrowd(gateway.url), officeAt(gateway.url)]);
  await addAdministrator(gateway.url, HELPER);
  ({ id } = await office.api('POST', '/meetings', {
    title: 'Annual meeting',
    quorum: { of_members: { numerator: 2, denominator: 3, comparison: 'at-least' } },
    proxies: { most_held: 2 },
  }));
  await office.api('POST', `/elections/${id}/voters`, { voters: register.roll });
  const options = ['Ada', 'Bob', 'Cyd'].map((name) => ({ name }));
  const contests = [{ title: 'Treasurer', method: 'plurality', options, majority: 'simple', by_head: true }];
  await office.api('POST', `/meetings/${id}/votes`, { contests, when: 'later' });
  await office.api('POST', `/meetings/${id}/announce`, {});
  links = await office.links(id);

  [chair, door, screen] = await Promise.all([{}, PHONE, { viewport: { width: 1920, height: 1080 } }].map(newPage));
  for (const member of ON_PHONES) phones.set(member, await newPage(PHONE));
  await Promise.all([
    startSession(chair, PEOPLE.admin, `/app/admin/meetings/${id}`),
    startSession(door, HELPER, `/app/admin/meetings/${id}/door`),
    screen.goto(`/app/meetings/${id}/screen`),
    ...ON_PHONES.map((member) => phones.get(member).goto(links[member.email])),
  ]);
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  crowd?.stop();
  app?.stop();
  await gateway?.stop();
});

const order = (member, action) => crowd.order(gateway.url + links[member.email], action);

async function pass(members, isArrival) {
  const scanAll = async () => {
    await door.getByLabel(isArrival ? 'Arriving' : 'Leaving').check();
    for (const { email } of members.filter((member) => AT_THE_DOOR.has(member))) {
      await door.getByLabel('Access code or link').fill(links[email].split('#')[1]);
      await door.keyboard.press('Enter');
    }
  };
  const byThemselves = (member) =>
    phones.has(member)
      ? press(phones.get(member), isArrival ? 'Check in' : 'Check out')
      : order(member, { do: isArrival ? 'check-in' : 'check-out' });
  await Promise.all([scanAll(), ...members.filter((member) => !AT_THE_DOOR.has(member)).map(byThemselves)]);
  for (const member of members) register.present[isArrival ? 'add' : 'delete'](member);
  await Promise.all(
    [chair, door].map((page) => shows(page, new RegExp(`^${register.present.size.toLocaleString('en-GB')} of .* members present`))),
  );
}
const arrive = (...members) => pass(members, true);
const leave = (...members) => pass(members, false);

/** Each member of one group gives a proxy to their neighbour in another. */
async function grant(group, holders) {
  const pairs = groups(group).map((member, at) => [member, groups(holders)[at]]);
  await Promise.all(pairs.map(([member, holder]) => order(member, { do: 'grant', holder: holder.name })));
  for (const [member, holder] of pairs) register.holders.set(member, holder);
}

async function revoke(group) {
  await Promise.all(groups(group).map((member) => order(member, { do: 'revoke' })));
  for (const member of groups(group)) register.holders.delete(member);
}

/** Returns what a member does on their phone in one vote, step by step and as a whole. */
function onPhone(member, title, ballots) {
  const card = region(phones.get(member), title).filter({ hasText: 'Voting is open' });
  const tick = (within, { answer }) => within.getByRole('radio', { name: answer ?? 'Abstain', exact: true }).check();
  const fill = async () => {
    if (ballots.every(({ answer }) => answer === ballots[0].answer)) return tick(card, ballots[0]);
    await card.getByLabel('Vote the same way for everyone').uncheck();
    for (const ballot of ballots)
      await tick(region(card, ballot.name === member.name ? 'Your own ballot' : `Ballot for ${ballot.name}`), ballot);
  };
  const cast = () => button(card, ballots.length === 1 ? 'Cast my vote' : `Cast ${ballots.length} ballots`).click();
  const hasVoted = () => shows(card, 'You have voted');
  return { card, fill, cast, hasVoted, vote: () => fill().then(cast).then(hasVoted) };
}

async function voteInCrowd(member, ballots) {
  const answers = Object.fromEntries(ballots.map(({ name, answer }) => [name, answer]));
  const { vote, signed } = await order(member, { do: 'answer', own_name: member.name, answers });
  assert.deepEqual(signed, Object.fromEntries(ballots.map(({ name }) => [name, 1])), 'one ballot is signed for each member');
  return vote;
}

const currentVote = () => chair.locator('.current-vote');

/**
 * The usual course of a vote: the crowd waits for the question, and everybody answers at once. `meanwhile` runs once the vote is
 * open and before the phones cast; it gets the crowd's promises, which resolve to the vote's id.
 */
const allAtOnce =
  (meanwhile) =>
  async ({ open, voters, phoneUsers }) => {
    const casting = voters.map((vote) => vote());
    const byPhone = async () => {
      await open();
      await meanwhile?.(casting);
      await Promise.all(phoneUsers.map(({ vote }) => vote()));
    };
    const [votes] = await Promise.all([Promise.all(casting), byPhone()]);
    return votes;
  };

/**
 * Holds a vote, and compares its result on every page with `count`. `answers` are handed out in turn. `course` opens the vote, has
 * everybody cast their ballots, and returns the id of the vote that each of the crowd took part in.
 */
async function hold({ title, isSecret, answers, open, count, sentenceOf, course = allAtOnce() }) {
  const ballots = register.entitled().map((member, at) => ({ ...member, answer: answers[(at + held.length) % answers.length] }));
  const ballotsOf = (member) => ballots.filter(({ caster }) => caster === member);
  const [inCrowd, onPhones] = [CROWD, ON_PHONES].map((members) => members.filter((member) => register.present.has(member)));
  const attendance = { present: register.present.size, represented: ballots.length - register.present.size };

  const votes = await course({
    open,
    voters: inCrowd.map((member) => () => voteInCrowd(member, ballotsOf(member))),
    phoneUsers: onPhones.map((member) => onPhone(member, title, ballotsOf(member))),
  });
  assert.equal(new Set(votes).size, 1);
  const all = ballots.length.toLocaleString('en-GB');
  await Promise.all([currentVote(), screen].map((place) => shows(place, `${all} of ${all} have voted`)));
  await press(chair, 'Close the vote');

  const result = count(ballots);
  const bars = { ...result.totals, ...('abstentions' in result && { Abstentions: result.abstentions }) };
  for (const place of [currentVote(), screen, ...onPhones.map((member) => region(phones.get(member), title))]) {
    const shown = place.locator('.vote-result');
    assert.equal((await shown.getByRole('status').first().innerText()).trim(), sentenceOf(result), title);
    assert.deepEqual(await barsIn(shown), bars, title);
  }
  held.push({ id: votes[0], title, isSecret, ballots, ...attendance, ...result });
}

/** In turn, motions get a wide majority, a narrow one with many abstentions, and none. */
const MOODS = [
  ['For', 'For', 'Against', 'For', null, 'For', 'For'],
  ['For', 'Against', null, 'For', 'Against', null, 'For'],
  ['Against', 'For', 'Against', null, 'Against', 'For', 'Against'],
];

function motion({ isSecret = false, majority = SIMPLE, course } = {}) {
  const title = `Motion ${held.length + 1}`;
  const open = async () => {
    await unfoldFloor(chair);
    await chair.getByLabel('Wording of the motion').fill(title);
    await chair.getByLabel('Majority needed').selectOption(majority);
    await chair.getByRole('radio', { name: isSecret ? 'Secret ballot' : 'By name' }).check();
    await press(chair, 'Open the vote');
    await screen.getByRole('heading', { name: title, exact: true }).waitFor();
  };
  const sentenceOf = ({ winner, totals, abstentions }) => {
    const [inFavour, against, blank] = [totals.For, totals.Against, abstentions].map((votes) => votes.toLocaleString('en-GB'));
    const abstained = `${abstentions === 0 ? 'no' : blank} abstention${abstentions === 1 ? '' : 's'}`;
    return `${winner ? 'Carried' : 'Rejected'}. ${inFavour} for, ${against} against, ${abstained}.`;
  };
  const count = (ballots) => Register.countMotion(ballots, majority);
  return hold({ title, isSecret, answers: MOODS[held.length % MOODS.length], open, count, sentenceOf, course });
}

const election = (title, opener, answers) =>
  hold({
    title,
    isSecret: true,
    answers,
    open: async () => {
      await press(chair, opener);
      if (opener.startsWith('Run-off')) await press(chair.getByRole('dialog'), 'Open the vote');
    },
    count: (ballots) => Register.countElection(ballots, [...new Set(answers)]),
    sentenceOf: ({ winner }) =>
      winner ? `Elected: ${winner}.` : 'Nobody is elected, because nobody reached the required majority.',
  });

test('members grant proxies and arrive, until there is a quorum', async () => {
  await Promise.all([grant(6, 0), grant(7, 1), grant(8, 2)]);
  const quinn = phones.get(QUINN);
  await quinn.getByText('Ask another member to vote for you').click();
  await quinn.getByLabel('Their name').fill(PIA.name);
  await press(quinn, 'Give my proxy to Pia');
  await shows(quinn, 'Pia holds your proxy');
  await door.getByText('Record a written proxy').click();
  await recordProxy(door, WALTER, PIA);
  await shows(door, /^Pia \(.+\) holds the proxy of Walter /);
  register.holders.set(QUINN, PIA).set(WALTER, PIA);

  await press(chair, 'Open the meeting');
  await confirm(chair, 'Open the meeting');
  await shows(screen, 'No quorum');
  await arrive(...groups(0, 1, 2, 3, 4), PIA, ROSA);
  await shows(screen, 'Quorum met');
});

test('they vote in secret and by name, and the chair sees who voted how', async () => {
  await motion({ isSecret: true });
  await motion();
  await currentVote().getByText('Who voted how').click();
  const rows = currentVote().locator('tbody tr');
  await rows.first().waitFor();
  const listed = await rows.evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent).join(': ')));
  const expected = held
    .at(-1)
    .ballots.map(({ name, caster, answer }) => `${name}${caster.name === name ? '' : ' (by proxy)'}: ${answer ?? 'Abstained'}`);
  assert.deepEqual(listed.sort(), expected.sort());
  await motion({ majority: TWO_THIRDS });
  await motion({ majority: TWO_THIRDS });
});

test('latecomers take part from the next vote', async () => {
  await motion({
    majority: OF_PRESENT,
    course: allAtOnce(async (casting) => {
      await arrive(...groups(5), SAM);
      await shows(phones.get(SAM), 'You were not checked in when it opened.');
      await assert.rejects(order(groups(5)[0], { do: 'insist', vote: await casting[0] }), /not_entitled/);
    }),
  });
  await motion();
});

test('proxies are revoked and granted, and members who turn up vote in person', async () => {
  await revoke(6);
  await press(door, /^Revoke the proxy of Walter /);
  await button(door, /^Revoke the proxy of Walter /).waitFor({ state: 'detached' });
  register.holders.delete(WALTER);
  await motion({ majority: OF_PRESENT });
  await grant(9, 3);
  await motion({ isSecret: true, majority: TWO_THIRDS });
  await arrive(...groups(8), QUINN);
  await motion();
});

test('no vote opens while the quorum is lost', async () => {
  await leave(...groups(0, 1, 3), ROSA);
  await Promise.all([shows(chair, 'There is no quorum.'), shows(door, 'There is no quorum.'), shows(screen, 'No quorum')]);
  assert.equal(await button(chair, 'Open the vote').getAttribute('aria-disabled'), 'true');
  await assert.rejects(
    office.api('POST', `/meetings/${id}/votes`, { contests: [{ title: 'Adjourn', motion: true }] }),
    /inquorate/,
  );
  await arrive(...groups(1, 3));
  await shows(screen, 'Quorum met');
  await motion();
  await arrive(ROSA);
  await motion();
  await motion({ majority: OF_PRESENT });
});

test('the server is killed during a secret vote, and every page carries on by itself', async () => {
  await motion({
    isSecret: true,
    // A third of the crowd votes before the kill, a third is voting when it comes, and a third begins while the server is down.
    course: async ({ open, voters, phoneUsers: [early, sealedEarly, tickingInOutage, castingInOutage] }) => {
      let receipts = 0;
      const start = (third) => voters.filter((_, at) => at % 3 === third).map((vote) => vote().finally(() => receipts++));
      await open();
      const [first] = await Promise.all([
        Promise.all(start(0)),
        early.vote(),
        sealedEarly.fill(),
        ...[tickingInOutage, castingInOutage].map(({ card }) => card.getByRole('radio').first().waitFor()),
      ]);
      const second = start(1);
      await Promise.race(second);
      await gateway.kill();
      const third = start(2);

      await Promise.all([
        shows(chair, 'Connection lost'),
        shows(screen, 'No connection to the server'),
        sealedEarly.cast(),
        tickingInOutage.fill(),
        castingInOutage.fill().then(castingInOutage.cast),
      ]);
      await shows(castingInOutage.card, 'Your vote has not been sent yet');
      console.log(`killed when ${receipts} of the crowd's ${voters.length} had their receipts, and ${third.length} had not begun`);
      assert.ok(receipts > first.length && receipts <= voters.length - third.length, 'some ballots are outstanding');

      gateway = await startOn(data, port);
      await tickingInOutage.cast();
      await Promise.all([sealedEarly, tickingInOutage, castingInOutage].map(({ hasVoted }) => hasVoted()));
      return Promise.all([...first, ...second, ...third]);
    },
  });
});

test('a member revokes on the phone, and others who have left grant proxies', async () => {
  await revoke(7);
  await motion();
  await grant(0, 4);
  await press(phones.get(QUINN), 'Revoke my proxy');
  await shows(phones.get(QUINN), 'Ask another member to vote for you');
  register.holders.delete(QUINN);
  await leave(QUINN);
  await motion({ majority: TWO_THIRDS });
});

test('an election without a majority goes to a run-off', async () => {
  await press(chair, 'Next: Treasurer');
  await election('Treasurer', 'Put to the vote: Treasurer', ['Ada', 'Bob', 'Cyd', 'Ada', 'Bob', 'Ada', 'Bob']);
  assert.equal(held.at(-1).winner, undefined);
  await election('Treasurer (round 2)', 'Run-off: Ada and Bob', ['Ada', 'Bob', 'Bob']);
  assert.equal(held.at(-1).winner, 'Bob');
});

test('holders take over from those who leave early, and the chair closes the meeting', async () => {
  await motion();
  await leave(...groups(8));
  await motion();
  await motion({ majority: OF_PRESENT });
  assert.equal(held.length, 20);
  await press(chair, 'Close the meeting');
  await confirm(chair, 'Close the meeting');
  await Promise.all([
    shows(screen, 'The meeting is closed'),
    ...[...phones.values()].map((phone) => shows(phone, 'The meeting has ended')),
  ]);
  assert.equal(await order(CROWD[1], { do: 'answer', own_name: CROWD[1].name, answers: {} }), null);
  console.log(`${register.roll.length} members cast ${held.flatMap(({ ballots }) => ballots).length} ballots`);
});

async function verifyInRust(bundle) {
  const { votes } = JSON.parse(await runVoting('', ['verify', bundle, '--output', 'json']));
  assert.equal(votes.length, held.length);
  for (const { id, title, isSecret, present, represented, ballots, totals, winner } of held) {
    const vote = votes.find((one) => one.id === id);
    const { options } = vote.report.contests[0];
    assert.deepEqual(
      [vote.secret, vote.present.voters, vote.represented.voters, vote.voted],
      [isSecret, present, represented, ballots.length],
      title,
    );
    assert.deepEqual(Object.fromEntries(options.map(({ name, votes }) => [name, Number(votes)])), totals, title);
    assert.equal(options.find(({ name, seats }) => seats > 0 && name !== 'Against')?.name, winner, title);
  }
}

/** It recounts every vote, and refuses a certified result that differs. */
async function verifyInPython(bundle) {
  const { stdout } = await promisify(execFile)('python3', ['-B', PYTHON_VERIFIER, bundle]);
  const turnouts = [...stdout.matchAll(/^(.*) \(.*\): (\d+ of \d+) voted, the vote is published\.$/gm)].map(
    ([, title, turnout]) => `${title}: ${turnout}`,
  );
  assert.deepEqual(turnouts.sort(), held.map(({ title, ballots }) => `${title}: ${ballots.length} of ${ballots.length}`).sort());
}

async function verifyInBrowser() {
  const page = await newPage();
  await page.goto(`/app/elections/${id}/board`);
  await press(page, 'Verify everything');
  await page.getByText('All checks passed', { exact: true }).waitFor({ timeout: 3 * PATIENCE_MS });
  for (const { id, title, totals, winner } of held) {
    const found = await page.locator(`.verify-vote:has(a[href*="${id}"]) dd`).last().innerText();
    const decision = 'For' in totals ? (winner ? 'Carried' : 'Not carried') : winner ? `Elected: ${winner}` : 'Nobody is elected';
    assert.ok(found.includes(decision), `${title}: ${found}`);
    for (const [name, votes] of Object.entries(totals))
      assert.match(found, new RegExp(`${name}: ${votes.toLocaleString('en-GB')}( ·|$)`, 'm'), title);
  }
}

test('all three verifiers accept the record, and agree with the register', async () => {
  await openTab(chair, 'Minutes');
  const [download] = await Promise.all([chair.waitForEvent('download'), press(chair, 'Verification bundle')]);
  const bundle = join(folder, 'meeting.bundle');
  await download.saveAs(bundle);
  const since = Date.now();
  const timed = async (verify) => {
    await verify(bundle);
    console.log(`${verify.name}: ${Math.round((Date.now() - since) / 1000)} s`);
  };
  await Promise.all([verifyInRust, verifyInPython, verifyInBrowser].map(timed));
});
