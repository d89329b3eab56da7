/** The vectors of docs/SPEC.md, sections 30 and 31, which voting-core has made. */
import { describe, expect, it } from 'vitest';

import type { BallotContent, Selection } from '../ballot/ballot.js';
import { encode, hex, Malformed, unhex } from '../ballot/codec.js';
import { formOf } from '../ballot/form.js';
import { genesis as genesisCodec } from '../ballot/genesis.js';
import { vectors } from '../ballot/testing.js';
import { bylawsCodec } from '../bylaws/codec.js';
import type { Bylaws, Findings } from '../bylaws/types.js';
import { decodeCharter } from '../sealing/charter.js';
import { headcountOf, isIn } from './audiences.js';
import { type Bundle, readBundle } from './bundle.js';
import { checkDecidedTies, decisionsOf } from './decisions.js';
import type { TieOrder } from './determinations.js';
import { chainOf, ElectionReplay } from './election.js';
import { decodeEntry } from './entries.js';
import { counted, verifyResult } from './everything.js';
import { Fault } from './fault.js';
import { digestOf, digestOfParts } from './hashing.js';
import { replayLedger } from './ledger.js';
import { MeetingReplay } from './meeting.js';
import { type Report, reportDigest } from './report.js';
import { reportOf } from './result.js';

const quiet = async (): Promise<void> => undefined;

interface Case {
  number: number;
  charter: string;
  acceptable: boolean;
  voters: { weight: number; audiences: number; selections?: Selection[]; struck?: true }[];
  withdrawn_later?: number;
  decisions: TieOrder[];
  seed: string;
  report: string;
  contests: {
    rules: Bylaws;
    bytes: string;
    lines: [option: number, votes: number, total: string, seats: number][];
    findings: Findings | null;
  }[];
}

/** An election of bylaws.json, which has no signatures. */
class Unsigned extends ElectionReplay {
  static of({ charter: bytes }: Case): Unsigned | null {
    try {
      const charter = decodeCharter(unhex(bytes));
      const replay = new Unsigned(charter.definition.id, '00'.repeat(32), new Set(), { number: 0, of: 1 });
      replay.define(charter, true);
      return replay;
    } catch (error) {
      if (error instanceof Fault || error instanceof Malformed) return null;
      throw error;
    }
  }

  hold({ voters, withdrawn_later: option, decisions, seed }: Case): void {
    const roll = voters.map(({ weight, audiences }) => BigInt(weight) + (BigInt(audiences) << 32n));
    ({ voters: this.rollSize, weight: this.rollWeight } = headcountOf(roll));
    this.audiences.sizes = this.terms.audiences.map((_, audience) => headcountOf(roll.filter((one) => isIn(one, audience))));
    this.phase = 'open';
    for (const [number, { selections, struck }] of voters.entries()) {
      const [pseudonym, entitlement] = [hex(new Uint8Array(32).fill(number)), roll[number] ?? 0n];
      this.enrol(pseudonym, { pseudonym, entitlement, replaceable: 0, counted: null });
      const content = {
        election: this.id,
        context: this.ballotContext,
        voter: pseudonym,
        sequence: 1,
        selections,
      } as BallotContent;
      if (selections) this.apply({ kind: 'cast', content, signature: '' }, pseudonym);
      if (struck) this.perform({ do: 'determine', determination: { voters: [{ pseudonym, entitlement }], reason: 'Struck' } });
    }
    [this.phase, this.seed, this.determinations.isRollFinal] = ['closed', seed, true];
    if (option !== undefined) this.perform({ do: 'withdraw', gone: { contest: 0, option, reason: 'Withdrawn' } });
    for (const determination of decisions) this.perform({ do: 'determine', determination });
  }
}

describe('bylaws.json', () => {
  const cases = vectors<Case[]>('bylaws.json');

  it('has the charters that a ledger accepts', () => {
    expect(cases.filter((one) => (Unsigned.of(one) !== null) !== one.acceptable).map(({ number }) => number)).toEqual([]);
  });

  it.each(cases.filter(({ acceptable }) => acceptable))('has the rules and the count of election $number', async (stated) => {
    const replay = Unsigned.of(stated) ?? expect.unreachable();
    replay.hold(stated);
    const tally = (await counted(replay, replay.defined, quiet)).tally ?? [];
    checkDecidedTies(replay, tally);
    const winners = stated.contests.map(({ lines }) => ({ options: lines.map(([option, , , seats]) => ({ option, seats })) }));
    const decisions = decisionsOf(replay, tally, { report: { contests: winners } as Report });
    for (const [at, { rules, bytes, lines, findings }] of stated.contests.entries()) {
      expect([replay.terms.bylaws?.[at] ?? {}, hex(encode(bylawsCodec, rules))]).toEqual([rules, bytes]);
      expect(lines.map(([option]) => Number(tally[at]?.options[option]))).toEqual(lines.map(([, votes]) => votes));
      if (formOf(replay.defined.contests[at]?.method ?? '') !== 'ranking')
        expect(decisions[at]?.findings ?? null).toEqual(findings);
    }
    const report = reportOf(replay, tally);
    if (report) expect(reportDigest(report)).toBe(stated.report);
  });
});

/** Entries that follow the first `after` blocks of an honest bundle, and the library's check and refusal code, or `accepted`. */
interface Fork {
  after: number;
  entries: string[];
  verdict: string;
}

/** Replays a fork without signatures and certificates, and then verifies its proofs and its decisions on ties. */
async function judge({ opening: { genesis, election }, blocks }: Bundle, chain: string, { after, entries }: Fork): Promise<string> {
  const replay = new MeetingReplay(election, chain, new Set(genesis.officers.map(({ key }) => key)), { number: 0, of: 1 });
  const honest = blocks.slice(0, after).map(({ items }) => items.flatMap((item) => ('own' in item ? [item.own] : [])));
  try {
    for (const [at, own] of [...honest, entries.map((entry) => Buffer.from(entry, 'base64'))].entries()) {
      const header = blocks[at]?.header;
      replay.begin(
        { height: BigInt(at), time: header?.timestamp ?? 0n, epoch: genesis.epoch },
        header?.parent.hash ?? '00'.repeat(32),
      );
      for (const bytes of own) replay.apply(decodeEntry(bytes), digestOfParts('voting/entry/v1', bytes));
    }
    const { tally } = await counted(replay, replay.defined, quiet);
    if (tally) checkDecidedTies(replay, tally);
    return 'accepted';
  } catch (error) {
    if (error instanceof Fault) return error.code;
    throw error;
  }
}

describe.each([
  ['open', ['Ada', undefined, 'Eve Fay Gil']],
  ['bounds', []],
  ['sealed', ['Ada', 'Bob', 'Ada', '', 'For', undefined]],
  ['strikes', ['Bob', 'Ada', 'Bob']],
])('forks/bylaws-%s.json', (name, seated) => {
  const { bundle: encoded, forks } = vectors<{ bundle: string; forks: Fork[] }>(`forks/bylaws-${name}.json`);
  const bundle = readBundle(Buffer.from(encoded, 'base64'));
  const genesis = digestOf('voting/genesis/v1', genesisCodec, bundle.opening.genesis);
  const chain = chainOf(genesis, 0);

  it('has an honest bundle that holds', async () => {
    const replay = await replayLedger(bundle, { id: bundle.opening.election, chain, genesis }, quiet);
    const { decisions } = await verifyResult(replay, bundle, async () => null, quiet);
    expect(decisions.map((decision) => decision?.findings?.seated.map(({ who }) => who.name).join(' '))).toEqual(seated);
  });

  it('gets the library’s refusal code for every fork', async () => {
    const codes = await Promise.all(forks.map((fork) => judge(bundle, chain, fork)));
    expect(codes).toEqual(forks.map(({ verdict }) => verdict.split(' ').at(-1)));
  });
});
