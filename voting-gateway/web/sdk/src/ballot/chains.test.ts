/** Chains side by side: the chain that an id names, and the proofs of an added chain. */
import { describe, expect, it } from 'vitest';

import { toBase64 } from './base64.js';
import { chainNumberOf } from './chains.js';
import { checkElection } from './election.js';
import { checkReceipt } from './receipt.js';
import { addedChain, encodedGenesis, encodedReceipt, network, receiptOf, vectors } from './testing.js';

const { election, chain, genesis, inherited, own, ofMain, ofSibling, receipts, ballots, electionProof } = addedChain();
const [first = '', second = ''] = inherited;
const reasons = (handovers: string[]) => Promise.all(receipts.map(async (receipt) => (await checkReceipt(receipt, { genesis, handovers })).reason));

describe('the id of an election', () => {
  const ids = vectors<{ name: string; case: string; election: string; chain: number }[]>('chains.json').filter(({ name }) => name === 'chain of an election');

  it('names the chain that the vectors say', async () => {
    expect(new Set(ids.map((id) => id.chain))).toEqual(new Set([0, 1, 128, 255]));
    for (const id of ids) expect(await chainNumberOf(id.election), id.case).toBe(id.chain);
  });

  it('names the main chain if it is malformed', async () => {
    for (const id of ['', 'nonsense', election.slice(2), `${election}00`, 'g'.repeat(32)]) expect(await chainNumberOf(id)).toBe(0);
  });
});

describe('the proofs of an added chain', () => {
  const trusted = { genesis, handovers: [...inherited, own] };

  it('hold with the inherited handovers and its own', async () => {
    const checks = await Promise.all(receipts.map((receipt, at) => checkReceipt(receipt, trusted, ballots[at])));
    expect(checks).toMatchObject([
      { verdict: 'recorded', ballotChecked: true, electionId: election, signers: ['a1', 'a2', 'a3'] },
      { verdict: 'recorded', ballotChecked: true, electionId: election, signers: ['a2', 'a3', 'a4'] },
    ]);
    expect(await checkElection(electionProof, trusted)).toMatchObject({ verdict: 'certified', electionId: election, chain });
  });

  it('hold only in the epochs that the handovers give the chain', async () => {
    expect(await reasons([])).toEqual(['other_chain', 'other_chain']);
    expect(await reasons([first])).toEqual(['other_chain', 'other_chain']);
    expect(await reasons(inherited)).toEqual([undefined, 'other_chain']);
    expect(await reasons([...inherited, ofMain])).toEqual(['other_chain', undefined]);
    expect(await checkElection(electionProof, { genesis, handovers: inherited })).toMatchObject({ reason: 'other_chain' });
  });

  it('fail with missing, reordered or foreign handovers', async () => {
    const lists = [[own], [first, own], [second, own], [second, first, own], [own, first, second], [first, second, ofSibling], [first, second, own, ofMain]];
    for (const handovers of lists) expect(await reasons(handovers)).toEqual(['invalid_genesis', 'invalid_genesis']);
  });

  it('fail with a forged inherited handover', async () => {
    const forged = Buffer.from(second, 'base64');
    forged[forged.length - 40] = (forged.at(-40) ?? 0) ^ 1;
    expect(await reasons([first, toBase64(forged), own])).toEqual(['invalid_genesis', 'invalid_genesis']);
  });
});

it('a quorum’s receipt holds only on the chain that the election’s id names', async () => {
  const four = network(4, 3);
  for (const [id, home] of [['7a'.repeat(16), 0], [election, 2]] as const) {
    for (const partition of [0, 1, 2]) {
      const receipt = { ...(await receiptOf(four, [0, 1, 2], { partition })), election: id };
      const { reason } = await checkReceipt(encodedReceipt(receipt), encodedGenesis(four));
      expect(reason, `${home} on ${partition}`).toBe(partition === home ? undefined : 'other_chain');
    }
  }
});
