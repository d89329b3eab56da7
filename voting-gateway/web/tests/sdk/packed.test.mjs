// The package as its users get it: packed, installed outside the checkout, and run in plain Node against a real server.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { promisify } from 'node:util';
import { call, runAs, startGateway, WEB } from '../browser/harness.mjs';
import { linkIn, startMailServer } from '../browser/mailserver.mjs';
import { officeAt } from '../browser/office.mjs';

const EXAMPLE = join(WEB, '../../examples/node');
const OPEN = { secrecy: 'open' };
const project = mkdtempSync(join(tmpdir(), 'voting-sdk-'));
const installed = join(project, 'node_modules/voting-sdk');
const run = async (program, ...args) => (await promisify(execFile)(program, args, { cwd: project })).stdout;

let gateway, office, genesis, sdk;
before(async () => {
  cpSync(EXAMPLE, project, { recursive: true });
  const packed = await run('npm', 'pack', '--silent', join(WEB, 'sdk'));
  await run('npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', `./${packed.trim()}`);
  sdk = await import(createRequire(join(project, 'vote.mjs')).resolve('voting-sdk'));
  gateway = await startGateway();
  office = await officeAt(gateway.url);
  ({ genesis } = await call(gateway.url, 'GET', '/network'));
});
after(async () => {
  await gateway?.stop();
  rmSync(project, { recursive: true, force: true });
});

/** Opens an election with three voters, and returns its id and their links. */
async function election(rules) {
  const voters = ['ann', 'ben', 'cem'].map((name) => ({ email: `${name}@example.org` }));
  const id = await office.open(await office.draft('Chair', rules, voters));
  return { id, links: Object.values(await office.links(id)).map((path) => gateway.url + path) };
}

const ballotsIn = async (id) => (await office.api('GET', `/elections/${id}`)).ballots;

/** Closes an election, and returns the result of each question. */
async function close(id) {
  await office.api('POST', `/elections/${id}/close`);
  await office.until(id, ({ phase }) => phase !== 'closed');
  return (await office.api('GET', `/elections/${id}/results`)).contests;
}

const votesOf = ({ options }) => Object.fromEntries(options.map(({ name, votes }) => [name, Number(votes)]));
const voterAt = (link, options) => new sdk.Client(gateway.url, options).pin(genesis).withLink(link);
const isBallot = ({ method }) => method === 'PUT';
const ada = () => [sdk.Choice.one('Ada')];

/** A `fetch` that changes the JSON of the responses to some requests. */
const altering = (matches, change) => async (request) => {
  const response = await fetch(request);
  return matches(request) ? Response.json(change(await response.json())) : response;
};

describe('the example', () => {
  for (const secrecy of ['open', 'sealed']) {
    it(`votes in an election that is ${secrecy}`, async () => {
      const { id, links } = await election({ secrecy });
      for (const [at, option] of ['Ada', 'Bob', 'Ada'].entries()) {
        const said = await run(process.execPath, 'vote.mjs', gateway.url, genesis, links[at], option);
        const [, code] = /^Ballot (\S+) is recorded in block \d+\.$/m.exec(said);
        assert.equal((await call(gateway.url, 'GET', `/ballots/${code}`)).status, 'final');
      }
      assert.equal((await office.api('GET', `/elections/${id}`)).secrecy, secrecy);
      assert.deepEqual((await close(id)).map(votesOf), [{ Ada: 2, Bob: 1 }]);
    });
  }

  it('opens the README', () => {
    assert.ok(readFileSync(join(installed, 'README.md'), 'utf8').includes(readFileSync(join(EXAMPLE, 'vote.mjs'), 'utf8')));
  });

  it('has types that need no DOM', async () => {
    const wrong = "import { Choice } from 'voting-sdk';\n// @ts-expect-error: options have names\nChoice.one(1);\n";
    writeFileSync(join(project, 'wrong.ts'), wrong);
    const node = ['--module', 'nodenext', '--lib', 'es2023', '--types', 'node', '--typeRoots', join(WEB, 'node_modules/@types')];
    const checks = ['--noEmit', '--strict', '--allowJs', '--checkJs'];
    await run(join(WEB, 'node_modules/.bin/tsc'), ...node, ...checks, 'vote.mjs', 'wrong.ts').catch(({ stdout }) =>
      assert.fail(stdout),
    );
  });

  it('installs neither React nor tests', () => {
    const unwanted = /(^|\/)(react|vitest)|^voting-sdk\/.*(\.test|testing)\./;
    assert.deepEqual(
      readdirSync(join(project, 'node_modules'), { recursive: true }).filter((path) => unwanted.test(path)),
      [],
    );
  });
});

describe('a voter', () => {
  it('answers every form of question by names, and sends nothing that a question refuses', async () => {
    const { Choice } = sdk;
    const options = ['Ada', 'Bob', 'Cem'].map((name) => ({ name }));
    const contests = ['approval', 'score', 'schulze', 'plurality'].map((method) => ({ title: method, method, options }));
    const { id, links } = await election({ ...OPEN, candidates: undefined, contests });
    const voter = await voterAt(links[0]);
    const good = [
      Choice.several(['Cem', 'Ada']),
      Choice.scores({ Cem: 1, Bob: 3 }),
      Choice.ranking(['Cem', ['Bob', 'Ada']]),
      Choice.blank,
    ];
    const refusals = [
      ['wrong_number_of_choices', good.slice(1)],
      ['wrong_number_of_choices', [...good, Choice.blank]],
      ['unknown_option', good.with(0, Choice.one('Eve'))],
      ['wrong_form', good.with(2, Choice.one('Ada'))],
      ['overvote', good.with(3, Choice.several(['Ada', 'Bob']))],
      ['invalid_selection', good.with(1, Choice.scores({ Ada: 0.5 }))],
    ];
    for (const [code, choices] of refusals) await assert.rejects(voter.cast(choices), { name: 'Problem', code });
    assert.equal(await ballotsIn(id), 0);

    await voter.cast(good);
    await assert.rejects(voter.cast(good), { code: 'already_voted' });
    const [approval, score, schulze] = await close(id);
    assert.deepEqual([approval, score].map(votesOf), [
      { Ada: 1, Bob: 0, Cem: 1 },
      { Ada: 0, Bob: 3, Cem: 1 },
    ]);
    assert.deepEqual(
      schulze.options.filter(({ elected }) => elected).map(({ name }) => name),
      ['Cem'],
    );
  });

  it('seals a ranking beside a marked question', async () => {
    const { Choice, secrecyLevel } = sdk;
    const options = ['Ada', 'Bob', 'Cem'].map((name) => ({ name }));
    const contests = ['approval', 'schulze'].map((method) => ({ title: method, method, options }));
    const { id, links } = await election({ secrecy: 'secret', candidates: undefined, contests });
    for (const link of links) {
      const voter = await voterAt(link);
      assert.equal(secrecyLevel(await voter.election()), 'secret');
      await voter.cast([Choice.several(['Ada', 'Bob']), Choice.ranking(['Cem', ['Bob', 'Ada']])]);
    }
    assert.deepEqual((await close(id)).map(votesOf), [
      { Ada: 3, Bob: 3, Cem: 0 },
      { Ada: 0, Bob: 0, Cem: 3 },
    ]);
  });

  it('votes under a short ceremony, and then under its key in another election', async () => {
    let earlier;
    for (const term of ['short_ceremony', 'shared_key']) {
      const voters = ['ann', 'ben', 'cem'].map((name) => ({ email: `${name}@example.org` }));
      const id = await office.draft('Chair', { secrecy: 'sealed' }, voters);
      const terms = await office.api('PUT', `/elections/${id}/secrecy`, earlier ? { key_of: earlier } : { short_ceremony: true });
      assert.equal(terms[term], true);
      for (const path of Object.values(await office.links(await office.open(id))))
        await (await voterAt(gateway.url + path)).cast(ada());
      assert.deepEqual((await close(id)).map(votesOf), [{ Ada: 3, Bob: 0 }]);
      earlier = id;
    }
  });

  it('votes with a key from a link, which the gateway never receives', async (test) => {
    const mail = await startMailServer();
    test.after(() => mail.stop());
    const [list, keys, settings] = ['voters.csv', 'keys', 'mail.toml'].map((name) => join(project, name));
    writeFileSync(list, 'Name,Email\nAnn,ann@example.org\n');
    writeFileSync(settings, `public_url = "${gateway.url}"\n${mail.settings}`);
    await runAs(project, '', ['voters', 'credentials', '--file', list, '-o', keys]);
    const times = { start_date: new Date().toISOString(), end_date: new Date(Date.now() + 86_400_000).toISOString() };
    const { id } = await office.api('POST', '/elections', {
      title: 'Keys',
      candidates: ['Ada', 'Bob'],
      timing: 'officer',
      ...times,
      ...OPEN,
    });
    await office.api('POST', `/elections/${id}/credentials`, JSON.parse(readFileSync(join(keys, 'public.json'), 'utf8')));
    await office.open(id);
    await runAs(project, '', ['voters', 'send', keys, '--election', id, '--mail', settings]);
    const link = linkIn(mail.taken[0]);
    const watching = async (request) => {
      assert.ok(!(await request.clone().text()).includes(link.split('#')[1]));
      return fetch(request);
    };
    await (await voterAt(link, { fetch: watching })).cast(ada());
    assert.equal(await ballotsIn(id), 1);
  });

  it('sends a first key with its ballot, or by itself to a gateway that is too old for that', async () => {
    const { links } = await election(OPEN);
    const writesOf = async (link, address) => {
      const writes = [];
      const noting = async (request) => {
        const { method, headers, url } = request;
        if (method === 'GET' || url.endsWith('/auth/link')) return fetch(request);
        writes.push(isBallot(request) ? 'ballot' : 'key');
        return fetch(address(url), { method, headers, body: await request.text() });
      };
      await (await voterAt(link, { fetch: noting })).cast(ada());
      return writes;
    };
    assert.deepEqual(await writesOf(links[0], (url) => url), ['ballot']);
    assert.deepEqual(await writesOf(links[1], (url) => url.split('?')[0]), ['ballot', 'key', 'ballot']);
  });

  it('comes by a short link, and is refused a second secret ballot', async () => {
    const { id } = await election({ secrecy: 'secret' });
    const voter = await voterAt((await office.api('POST', `/elections/${id}/voters/ann@example.org/short-link`, {})).link);
    await voter.cast(ada());
    await assert.rejects(voter.cast([sdk.Choice.one('Bob')]), { code: 'already_voted' });
  });

  it('votes again, also after voting on another device', async () => {
    const { id, links } = await election({ ...OPEN, revote: 'last-counts' });
    const [here, there] = [await voterAt(links[0]), await voterAt(links[0])];
    await here.cast(ada());
    await there.cast(ada());
    await here.cast([sdk.Choice.one('Bob')]);
    assert.deepEqual((await close(id)).map(votesOf), [{ Ada: 0, Bob: 1 }]);
  });

  it('signs in again when the gateway no longer accepts the session', async () => {
    const { links } = await election(OPEN);
    let signIns = 0;
    const isFirstSignIn = ({ url }) => url.endsWith('/auth/link') && ++signIns === 1;
    const voter = await voterAt(links[0], {
      fetch: altering(isFirstSignIn, (session) => ({ ...session, access_token: 'expired' })),
    });
    await voter.cast(ada());
    assert.equal(signIns, 2);
  });
});

describe('an election under statutes', () => {
  const options = ['Ada', 'Bob'].map((name) => ({ name }));
  const threeQuarters = { numerator: 3, denominator: 4, comparison: 'at-least', base: 'cast' };
  const contests = [
    { title: 'Seat', method: 'plurality', options, audience: { name: 'Members', groups: [], except: ['dan@example.org'] } },
    { title: 'Motion', motion: true, text: 'Section 4 is repealed.', required_majority: threeQuarters },
    { title: 'Chair', method: 'schulze', options, by_head: true, audience: { groups: [], except: ['ann@example.org'] } },
  ];

  async function underStatutes(rules) {
    const voters = ['ann', 'ben', 'cem', 'dan', 'eve'].map((name) => ({ email: `${name}@example.org` }));
    const id = await office.open(await office.draft('Meeting', { candidates: undefined, contests, ...rules }, voters));
    const links = await office.links(id);
    return { id, voterNamed: (name, settings) => voterAt(gateway.url + links[`${name}@example.org`], settings) };
  }

  for (const secrecy of ['open', 'secret']) {
    it(`offers each voter their own questions if it is ${secrecy}`, async () => {
      const { Choice } = sdk;
      const { id, voterNamed } = await underStatutes({ secrecy });
      const [seat, chair] = [Choice.one('Ada'), Choice.ranking(['Bob', 'Ada'])];
      const ballots = {
        ann: { Seat: seat, Motion: Choice.for },
        ben: { Seat: seat, Motion: Choice.for, Chair: chair },
        cem: { Seat: seat, Motion: Choice.for, Chair: chair },
        dan: { Motion: Choice.against, Chair: chair },
        eve: { Seat: seat, Motion: Choice.abstain, Chair: chair },
      };
      for (const [name, choices] of Object.entries(ballots)) {
        const voter = await voterNamed(name);
        const titles = (await voter.questions()).map(({ title }) => title);
        assert.deepEqual(titles, Object.keys(choices));
        await voter.cast(Object.values(choices));
      }
      const results = await close(id);
      assert.deepEqual(results.map(votesOf), [
        { Ada: 4, Bob: 0 },
        { For: 3, Against: 1 },
        { Ada: 0, Bob: 4 },
      ]);
      assert.equal(results[1].options.find(({ name }) => name === 'For').elected, true);
    });
  }

  it('takes no ballot for another text, or for a question that the gateway wrongly offers', async () => {
    const { Choice } = sdk;
    const { id, voterNamed } = await underStatutes(OPEN);
    const choices = [Choice.one('Ada'), Choice.for, Choice.ranking(['Bob'])];
    const reword = (shown) => ({ ...shown, contests: shown.contests.with(1, { ...shown.contests[1], text: 'Nothing changes.' }) });
    const misled = await voterNamed('ben', { fetch: altering(({ url }) => url.endsWith(`/elections/${id}`), reword) });
    await assert.rejects(misled.cast(choices), { code: 'wrong_context' });
    const widen = (entitlement) => ({ ...entitlement, contests: [true, true, true] });
    const excluded = await voterNamed('dan', { fetch: altering(({ url }) => url.includes('/entitlement'), widen) });
    await assert.rejects(excluded.cast(choices), { code: 'not_entitled' });
    assert.equal(await ballotsIn(id), 0);
  });
});

describe('a bad connection', () => {
  it('makes the client resend the same bytes', async () => {
    const { id, links } = await election({ secrecy: 'sealed' });
    const sent = [];
    const losesFirst = async (request) => {
      const isLost = isBallot(request) && sent.push(await request.clone().text()) === 1;
      return isLost ? new Response(null, { status: 503, headers: { 'retry-after': '0' } }) : fetch(request);
    };
    await (await voterAt(links[0], { fetch: losesFirst })).cast(ada());
    assert.deepEqual(sent, [sent[0], sent[0]]);
    assert.equal(await ballotsIn(id), 1);
  });

  it('leaves the ballot in the wallet, from which a new client resumes', async () => {
    const { id, links } = await election(OPEN);
    const store = new Map();
    const patience = new AbortController();
    const losesAnswer = async (request) => {
      const response = await fetch(request);
      if (!isBallot(request)) return response;
      patience.abort();
      throw new TypeError('the connection was reset');
    };
    const first = await voterAt(links[0], { wallet: sdk.textWallet(store), fetch: losesAnswer });
    const casting = first.cast(ada(), { signal: patience.signal }).catch((error) => error);
    await assert.rejects(first.cast(ada()), { code: 'ballot_pending' });
    const { code, ballotHash } = await casting;
    assert.equal(code, 'outcome_unknown');

    const second = await voterAt(links[0], { wallet: sdk.textWallet(store) });
    await assert.rejects(second.cast(ada()), { code: 'ballot_pending', ballotHash });
    assert.equal((await second.resume()).ballot_hash, ballotHash);
    assert.equal(await second.resume(), null);
    assert.equal(await ballotsIn(id), 1);
  });
});

describe('a gateway that is not what it claims', () => {
  it('never gets the link if its genesis is not the pinned one', async () => {
    const asked = [];
    const noting = (request) => {
      asked.push(new URL(request.url).pathname);
      return fetch(request);
    };
    const client = new sdk.Client(gateway.url, { fetch: noting }).pin('00'.repeat(32));
    await assert.rejects(client.withLink(`${gateway.url}/vote/${'7a'.repeat(16)}#ABCDE`), { code: 'other_network' });
    assert.deepEqual(asked, ['/genesis']);
    await assert.rejects(client.withLink(gateway.url), { code: 'invalid_link' });
    assert.throws(() => client.pin(''), { code: 'invalid_pin' });
  });

  for (const [secrecy, code] of [
    ['open', 'wrong_context'],
    ['sealed', 'seal_differs'],
  ]) {
    it(`gets no ballot if it swaps the options of an election that is ${secrecy}`, async () => {
      const { id, links } = await election({ secrecy });
      const swap = (shown) => ({
        ...shown,
        contests: shown.contests.map((one) => ({ ...one, options: one.options.toReversed() })),
      });
      const voter = await voterAt(links[0], { fetch: altering(({ url }) => url.endsWith(`/elections/${id}`), swap) });
      await assert.rejects(voter.cast(ada()), { code });
      assert.equal(await ballotsIn(id), 0);
    });
  }

  it('cannot pass off another receipt, or change what a receipt says', async () => {
    const { links } = await election(OPEN);
    const embellish = (receipt) => ({ ...receipt, code: 'ANOTHER', height: 0 });
    const receipt = await (await voterAt(links[0], { fetch: altering(isBallot, embellish) })).cast(ada());
    const client = new sdk.Client(gateway.url).pin(genesis);
    const { code, height } = await client.verify(sdk.parseReceipt(JSON.stringify(receipt)));
    assert.deepEqual([receipt.code, receipt.height], [code, height]);
    assert.equal(await client.fate(receipt), 'counts');
    await assert.rejects(client.verify({ proof: receipt.proof.slice(4) }), { code: 'receipt_invalid' });

    const voter = await voterAt(links[1], { fetch: altering(isBallot, () => receipt) });
    await assert.rejects(voter.cast(ada()), { code: 'receipt_invalid' });
  });
});
