/** Corrections and the nominations' hash (docs/SPEC.md, section 29). `meetings.test.ts` has the forgeries that voting-core has made. */
import { expect, it } from 'vitest';

import { contextOf } from '../ballot/definition.js';
import { NO_TERMS } from '../sealing/charter.js';
import { Corrections, type Place } from './corrections.js';
import { verifyEverything } from './everything.js';
import { definitionOf, World } from './testing.js';

const NOMINATIONS = '09'.repeat(32);
const OPEN = definitionOf({ secrecy: 'open', sealing: undefined });
const correction = (place: Place, corrected: string) => ({ place, corrected, note: '' });

it('reports each correction with its original words and its time, and the hash', async () => {
  const world = new World(OPEN);
  world.terms = { ...NO_TERMS, nominations: NOMINATIONS };
  await world.open();
  await world.act({ do: 'correct', correction: correction({ kind: 'title' }, 'Chair') });
  const { verified } = await verifyEverything(world.request(), world.gateway(), async () => undefined);
  expect(verified.ledger?.incidents).toEqual([
    { kind: 'correction', ...correction({ kind: 'title' }, 'Chair'), original: OPEN.title, at: expect.stringMatching(/Z$/) },
    { kind: 'nominations', hash: NOMINATIONS },
  ]);
});

it('binds a ballot to the hash that the API shows', async () => {
  const world = new World(OPEN);
  world.terms = { ...NO_TERMS, nominations: NOMINATIONS };
  await world.define();
  expect(await contextOf({ ...OPEN, nominations_hash: NOMINATIONS }, world.chain)).toBe(world.replay.ballotContext);
  expect(await contextOf(OPEN, world.chain)).not.toBe(world.replay.ballotContext);
});

it('takes a hundred corrections, and no more', () => {
  const corrections = new Corrections();
  corrections.define({ definition: OPEN, terms: NO_TERMS });
  const retitle = (number: number): void => corrections.apply(correction({ kind: 'title' }, String(number)), 0n);
  for (let number = 1; number <= 100; number += 1) retitle(number);
  expect(() => retitle(101)).toThrow('too_many_corrections');
});
