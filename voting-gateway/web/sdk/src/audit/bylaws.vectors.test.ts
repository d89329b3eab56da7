/** The vectors of docs/SPEC.md, sections 30 to 32, which voting-core has made. */
import { describe, expect, it } from 'vitest';

import type { BallotContent, Selection } from '../ballot/ballot.js';
import { encode, hex, Malformed, unhex } from '../ballot/codec.js';
import { vectors } from '../ballot/testing.js';
import { bylawsCodec } from '../bylaws/codec.js';
import type { Bylaws, Findings } from '../bylaws/types.js';
import { decodeCharter, hasTerms } from '../sealing/charter.js';
import { headcountOf, isIn } from './audiences.js';
import { readBundle } from './bundle.js';
import type { Edition, TieOrder } from './determinations.js';
import { ElectionReplay } from './election.js';
import { counted, verifyResult } from './everything.js';
import { Fault } from './fault.js';
import { countSummary, type Recount } from './outcomes.js';
import { checkDecidedTies, recount } from './recount.js';
import { reportDigest } from './report.js';
import { reportOf } from './result.js';
import { counter, quiet, replayed } from './testing.js';

interface Case {
  number?: number;
  name?: string;
  edition?: Edition;
  charter: string;
  acceptable: boolean;
  voters: { weight: number; audiences: number; selections?: Selection[]; struck?: true }[];
  withdrawn_later?: number;
  left_list?: number;
  decisions: TieOrder[];
  seed: string;
  report: string;
  contests: {
    rules: Bylaws;
    bytes: string;
    lines: [option: number, votes: number, total: string, seats: number][];
    findings: Findings | null;
    other_result?: { winners: { name: string; seats: number }[]; awaits_tie: boolean } | null;
  }[];
}

/** An election of bylaws.json or editions.json, which has no signatures. */
class Unsigned extends ElectionReplay {
  static of({ charter: bytes }: Case): Unsigned | null {
    try {
      const charter = decodeCharter(unhex(bytes));
      const replay = new Unsigned(charter.definition.id, '00'.repeat(32), new Set(), { number: 0, of: 1 });
      replay.define(charter, hasTerms(charter.terms));
      return replay;
    } catch (error) {
      if (error instanceof Fault || error instanceof Malformed) return null;
      throw error;
    }
  }

  hold({ edition = 1, voters, withdrawn_later: option, left_list: person, decisions, seed }: Case): void {
    this.determinations.edition = edition;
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
    if (person !== undefined) this.perform({ do: 'determine', determination: { contest: 0, person, reason: 'Withdrawn' } });
    for (const determination of decisions) this.perform({ do: 'determine', determination });
  }
}

/** Returns the winners as the vectors name them: people if there are any, and otherwise lists, or For. */
function winnersIn({ elected, lists, answers, isCarried }: Recount, options: readonly { name: string }[]): string[] {
  if (isCarried) return [`${options[0]?.name} 1`];
  if (elected) return elected.map(({ who }) => `${who.name} 1`).sort();
  return [...lists.map(({ name, seats }) => `${name} ${seats}`), ...answers.map((name) => `${name} 1`)].sort();
}

describe.each(['bylaws.json', 'editions.json'])('%s', (file) => {
  const cases = vectors<Case[]>(file).map((one) => ({ ...one, name: one.name ?? `election ${one.number}` }));

  it('has the charters that a ledger accepts', () => {
    expect(cases.filter((one) => (Unsigned.of(one) !== null) !== one.acceptable).map(({ name }) => name)).toEqual([]);
  });

  it.each(cases.filter(({ acceptable }) => acceptable))('has the rules and the count of $name', async (stated) => {
    const replay = Unsigned.of(stated) ?? expect.unreachable();
    replay.hold(stated);
    const tally = (await counted(replay, replay.defined, quiet)).tally ?? [];
    checkDecidedTies(counter(), replay, tally);
    const counts = recount(counter(), replay, tally);
    for (const [at, { rules, bytes, lines, findings }] of stated.contests.entries()) {
      expect([replay.terms.bylaws?.[at] ?? {}, hex(encode(bylawsCodec, rules))]).toEqual([rules, bytes]);
      expect(lines.map(([option]) => Number(tally[at]?.options[option]))).toEqual(lines.map(([, votes]) => votes));
      expect(counts[at]?.findings ?? null).toEqual(findings);
    }
    expect(reportDigest(reportOf(replay, tally, counts))).toBe(stated.report);
    if (stated.edition === undefined) return;
    for (const { contest, today } of countSummary(replay, { tally, counts }, counter()).questions) {
      const other = stated.contests[contest]?.other_result;
      const found = today && [winnersIn(today, replay.defined.contests[contest]?.options ?? []), today.awaitsTie];
      expect(found ?? null).toEqual(
        other ? [other.winners.map(({ name, seats }) => `${name} ${seats}`).sort(), other.awaits_tie] : null,
      );
    }
  });
});

it.each([
  ['open', ['Ada', 'Bob Dan', 'Eve Fay Gil']],
  ['sealed', ['Ada', 'Bob', 'Ada', '', 'For', undefined]],
  ['strikes', ['Bob', 'Ada', 'Bob']],
])('the honest bundle of forks/bylaws-%s.json seats its winners', async (name, seated) => {
  const bundle = readBundle(Buffer.from(vectors<{ bundle: string }>(`forks/bylaws-${name}.json`).bundle, 'base64'));
  const replay = await replayed(bundle);
  const { certified } = await verifyResult(replay, bundle, async () => null, quiet, counter());
  expect(certified?.counts?.map((count) => count?.findings?.seated.map(({ who }) => who.name).join(' '))).toEqual(seated);
});
