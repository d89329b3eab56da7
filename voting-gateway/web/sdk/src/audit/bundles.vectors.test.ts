/** Every bundle and every fork that voting-core has made, and every bundle that a release has written. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { vectors } from '../ballot/testing.js';
import { type Bundle, readBundle } from './bundle.js';
import { decodeEntry, electionOf } from './entries.js';
import { counted, verifyResult } from './everything.js';
import { Fault } from './fault.js';
import { digestOfParts } from './hashing.js';
import { checkVotesAreHome } from './ledger.js';
import { MeetingReplay } from './meeting.js';
import { countSummary } from './outcomes.js';
import { checkDecidedTies, recount } from './recount.js';
import { compareRecount } from './result.js';
import { counter, expectedOf, quiet, replayed } from './testing.js';

const ROOT = join(import.meta.dirname, '../../../../..');
const VECTORS = 'voting-core/tests/vectors';

function filesIn(folder: string, ending: string): string[] {
  const names = readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith(ending)).map((name) => `${folder}/${name}`);
}

/** Verifies a bundle with all its votes, and expects a recount of whatever is certified. */
async function verify(bundle: Bundle): Promise<void> {
  const replay = await replayed(bundle);
  for (const one of replay instanceof MeetingReplay ? [replay, ...replay.votes.values()] : []) {
    const { certified } = await verifyResult(one, bundle, async () => null, quiet, counter());
    expect(countSummary(one, certified, counter()).isRecounted).toBe(one.report !== null);
  }
}

const verdicts = vectors<{ file: string; fails: string | null }[]>('verdicts.json');
const forged = verdicts.flatMap(({ file, fails }) => (fails === null ? [] : `${VECTORS}/${file}`));
const honest = [...filesIn(VECTORS, '.bundle'), ...filesIn('tests/released', '.bundle')].filter((file) => !forged.includes(file));

it.each(honest)('%s holds, and a recount gives every certified report', (file) =>
  verify(readBundle(readFileSync(join(ROOT, file)))),
);

/** Entries that follow the first `after` blocks of an honest bundle, and the library's check and refusal code, or `accepted`. */
interface Fork {
  after: number;
  entries: string[];
  verdict: string;
}

/** Replays a fork without signatures and certificates, and then verifies the proofs, the decided ties and the count that it affects. */
async function judge(bundle: Bundle, { after, entries }: Fork): Promise<string> {
  const { genesis, election } = bundle.opening;
  const officers = new Set(genesis.officers.map(({ key }) => key));
  const replay = new MeetingReplay(election, expectedOf(bundle).chain, officers, { number: 0, of: 1 });
  const before = bundle.blocks.slice(0, after).map(({ items }) => items.flatMap((item) => ('own' in item ? [item.own] : [])));
  const forked = entries.map((entry) => Buffer.from(entry, 'base64'));
  try {
    for (const [at, own] of [...before, forked].entries()) {
      const header = bundle.blocks[at]?.header;
      const time = bundle.blocks[Math.min(at, after - 1)]?.header.timestamp ?? 0n;
      replay.begin({ height: BigInt(at), time, epoch: genesis.epoch }, header?.parent.hash ?? '00'.repeat(32));
      for (const bytes of own) replay.apply(decodeEntry(bytes), digestOfParts('voting/entry/v1', bytes));
    }
    await checkVotesAreHome(replay, 0);
    for (const id of new Set(forked.map((bytes) => electionOf(decodeEntry(bytes))))) {
      const one = replay.votes.get(id) ?? replay;
      const { tally } = await counted(one, one.defined, quiet);
      if (tally) checkDecidedTies(counter(), one, tally);
      if (tally && one.report !== null) compareRecount(one, tally, recount(counter(), one, tally), null);
    }
    return 'accepted';
  } catch (error) {
    if (error instanceof Fault) return error.code;
    throw error;
  }
}

describe.each(filesIn(`${VECTORS}/forks`, '.json'))('%s', (file) => {
  const { bundle: encoded, forks } = JSON.parse(readFileSync(join(ROOT, file), 'utf8')) as { bundle: string; forks: Fork[] };
  const bundle = readBundle(Buffer.from(encoded, 'base64'));

  it('has an honest bundle that holds', () => verify(bundle));

  it('gets the library’s refusal code for every fork', async () => {
    const codes = await Promise.all(forks.map((fork) => judge(bundle, fork)));
    expect(codes).toEqual(forks.map(({ verdict }) => verdict.split(' ').at(-1)));
  });
});
