/** The vectors of docs/SPEC.md, section 22, which voting-core has made. */
import { expect, it } from 'vitest';

import { hex, unhex } from '../ballot/codec.js';
import { vectorBytes, vectors } from '../ballot/testing.js';
import { charterContext, charterDigest, decodeCharter, encodeCharter } from '../sealing/charter.js';
import { readBundle } from './bundle.js';
import { counted } from './everything.js';
import { compareReport } from './result.js';
import { statutesSummary } from './summary.js';
import { quiet, replayed } from './testing.js';

type Vector = Record<'kind' | 'bytes' | 'chain' | 'context' | 'digest', string> & { sealed: boolean };
const charters = vectors<Vector[]>('statutes.json').filter(({ kind }) => kind === 'charter');

it.each(charters)('has the charter, sealed: $sealed', ({ bytes, chain, context, digest }) => {
  const charter = decodeCharter(unhex(bytes));
  expect([hex(encodeCharter(charter)), charterDigest(charter), charterContext(charter, chain)]).toEqual([bytes, digest, context]);
});

it.each([
  ['open', { counted: 1, setAside: 1, replaced: 0 }, false],
  ['sealed', { counted: 2, setAside: 0, replaced: 1 }, true],
])('gets the certified report of the %s election', async (name, paper, isWithheld) => {
  const bundle = readBundle(vectorBytes(`bundles/statutes-${name}.bundle`));
  const replay = await replayed(bundle);
  const [{ rules }, { report }] = [replay, bundle.closing];
  if (!rules || !report) throw new Error('the election is not counted');
  compareReport(report, replay, rules, (await counted(replay, rules, quiet)).tally ?? []);
  expect(statutesSummary(replay)).toMatchObject({ paper, audiences: [{ name: 'Youth' }, { name: 'Wardens', isWithheld }] });
});
