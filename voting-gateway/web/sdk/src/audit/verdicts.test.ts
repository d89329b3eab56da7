/** The vectors on which verifiers could disagree: this one must judge them as the library does. */
import { describe, expect, it } from 'vitest';

import { unhex } from '../ballot/codec.js';
import { outOfPath } from '../ballot/ledger.js';
import { vectorBytes, vectors } from '../ballot/testing.js';
import { Ceremony, CeremonyRefusal } from '../sealing/ceremony/index.js';
import { decodeRecord } from '../sealing/ceremony/messages.js';
import { type Bundle, readBundle } from './bundle.js';
import type { ElectionReplay } from './election.js';
import { decodeEntry, type Entry } from './entries.js';
import { Fault } from './fault.js';
import { compareReport } from './result.js';
import { addUp } from './selection.js';
import { replayed } from './testing.js';

const read = (file: string): Bundle => readBundle(vectorBytes(file));

/** Replays a bundle, and checks its report if it has one. */
async function verified(bundle: Bundle): Promise<ElectionReplay> {
  const replay = await replayed(bundle);
  const sums = replay.rules?.contests.map((contest, at) => addUp(contest, replay.answersTo(at))) ?? [];
  if (bundle.closing.report && replay.rules) compareReport(bundle.closing.report, replay, replay.rules, sums);
  return replay;
}

/** This verifier's code for each check that a vector fails. */
const CODES: Record<string, string> = { genesis: 'invalid_genesis', certificates: 'other_statement' };

describe('the bundles of verdicts.json', () => {
  it.each(vectors<{ file: string; fails: string | null }[]>('verdicts.json'))('$file', async ({ file, fails }) => {
    const fault = await verified(read(file)).then(
      () => null,
      (error: unknown) => (error instanceof Fault ? error.code : error),
    );
    expect(fault).toBe(fails === null ? null : CODES[fails]);
  });

  it('a header of a tail begins no path, so it proves nothing in a receipt or an election proof', async () => {
    const headers = read('bundles/handover-begins-in-tail.bundle').opening.handovers[0]?.headers ?? [];
    expect(headers[0]?.entries).toBe(0);
    expect(await outOfPath(headers)).toBe(headers[0]);
  });
});

describe('a restore', () => {
  const bundle = read('bundles/restored.bundle');
  const entries = bundle.blocks.flatMap(({ items }) => items.flatMap((item) => ('own' in item ? [decodeEntry(item.own)] : [])));
  const [moving] = entries.filter((entry) => entry.kind === 'act' && entry.content.act.do === 'restore');

  /** Applies the restore that moves the close once more, in another phase. */
  async function again(phase: ElectionReplay['phase']): Promise<void> {
    const replay = await verified(bundle);
    if (moving?.kind !== 'act') throw new Error('another vector');
    replay.phase = phase;
    const entry: Entry = { ...moving, content: { ...moving.content, sequence: replay.acts + 1 } };
    replay.apply(entry, '00'.repeat(32));
  }

  it('moves the close only forwards, and only before voting has closed', async () => {
    await expect(again('open')).rejects.toThrow('close_not_later');
    await expect(again('closed')).rejects.toThrow('wrong_phase');
    await expect(again('published')).rejects.toThrow('wrong_phase');
  });
});

describe('the records of ceremonies.json', () => {
  it.each(vectors<{ name: string; record: string; outcome: { refusal?: string; phase?: string } }[]>('ceremonies.json'))(
    '$name',
    ({ record, outcome }) => {
      let reached: string;
      try {
        reached = Ceremony.replay(decodeRecord(unhex(record))).phase;
      } catch (error) {
        if (!(error instanceof CeremonyRefusal)) throw error;
        reached = error.code;
      }
      expect(reached).toBe(outcome.refusal ?? outcome.phase);
    },
  );
});
