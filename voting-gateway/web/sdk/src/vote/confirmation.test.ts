import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Schemas } from '../api/types.js';
import { ballotContent, parseSignedBallot } from '../ballot/ballot.js';
import { toBase64 } from '../ballot/base64.js';
import { concat, encode, unhex } from '../ballot/codec.js';
import { type ConfirmedBallot, verifyConfirmation } from './confirmation.js';

/** The Rust API is tested against it too. */
const vector = JSON.parse(
  readFileSync(new URL('../../../../api/src/models/partner/statement.vector.json', import.meta.url), 'utf8'),
);
const sent: Schemas['PartnerConfirmation'] = vector.confirmation;
const partner = { url: vector.partner.url, key: vector.key };
const asked: ConfirmedBallot = { partner, chain: vector.chain, election: vector.election, ballot: unhex(vector.entry) };

const refusal = (detail: string) => ({ code: 'confirmation_invalid', detail: expect.stringContaining(detail) });

it('reads the statement that covers a ballot', async () => {
  expect(await verifyConfirmation(sent, asked)).toEqual({ ...vector.statement, seconds: vector.seconds });
});

it.each<[string, Partial<typeof sent>, Partial<ConfirmedBallot>]>([
  ['does not cover', {}, { ballot: unhex('61') }],
  ['does not cover', { index: 0 }, {}],
  ['does not cover', { index: 0.5 }, {}],
  ['does not cover', { hashes: ['zz', 'zz'] }, {}],
  ['another election', {}, { election: '00'.repeat(16) }],
  ['has not signed', {}, { partner: { ...partner, key: vector.seed } }],
  ['has not signed', {}, { partner: { ...partner, url: 'https://vote.example' } }],
  ['has not signed', { note: sent.note.replace('phase open', 'phase closed') }, {}],
  ['without the ballot', {}, { ballot: '00'.repeat(32) }],
])('refuses a confirmation that %s', async (detail, changed, other) => {
  await expect(verifyConfirmation({ ...sent, ...changed }, { ...asked, ...other })).rejects.toMatchObject(refusal(detail));
});

it('takes the entry from the gateway only if it is the ballot on the receipt', async () => {
  const content = {
    election: vector.election,
    context: vector.chain,
    voter: vector.key,
    sequence: 1,
    selections: ['blank' as const],
  };
  const signed = concat(encode(ballotContent, content), new Uint8Array(64));
  const withEntry = { ...sent, entry: toBase64(concat(Uint8Array.of(2), signed)) };
  const { hash } = await parseSignedBallot(signed, '');
  await expect(verifyConfirmation(withEntry, { ...asked, ballot: vector.chain })).rejects.toMatchObject(refusal('another ballot'));
  await expect(verifyConfirmation(withEntry, { ...asked, ballot: hash })).rejects.toMatchObject(refusal('does not cover'));
});

it('refuses a note with a character missing', async () => {
  for (let at = 0; at < sent.note.length; at += 7) {
    const note = sent.note.slice(0, at) + sent.note.slice(at + 1);
    await expect(verifyConfirmation({ ...sent, note }, asked)).rejects.toMatchObject({ code: 'confirmation_invalid' });
  }
});
