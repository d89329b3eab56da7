/** Test support: the version 1 test vectors, and receipts from a generated network. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { toBase64 } from './base64.js';
import { encode, hex, unhex } from './codec.js';
import { chainId, type Genesis, genesis as genesisCodec, genesisDigest } from './genesis.js';
import { blockHash, type Certificate, type Header, voteBytes } from './ledger.js';
import { leafHash } from './merkle.js';
import { type Receipt, receipt as receiptCodec, type TrustRoot } from './receipt.js';
import { publicKey, sign } from './strict.js';

const VECTORS = join(import.meta.dirname, '../../../../../voting-core/tests/vectors');

/** One vector. Its other fields depend on the file. */
export type Vector = Record<string, unknown> & { name: string; hex: string; type?: string; digest: string };

export const vectorBytes = (file: string): Buffer => readFileSync(join(VECTORS, file));

export function vectors<T = Vector[]>(file: string): T {
  return JSON.parse(vectorBytes(file).toString()) as T;
}

export function vectorsOf(file: string, type: string): Vector[] {
  return vectors(file).filter((vector) => vector.type === type);
}

/** The genesis behind the vectors. */
export function genesisBytes(): Uint8Array {
  const [first] = vectorsOf('entries.json', 'voting/genesis/v1');
  return unhex(first?.hex ?? '');
}

/** The vectors of chain 2, which inherits two handovers and has one of its own. Proofs are in base64, as the API sends them. */
export function addedChain() {
  const named = (name: string): Vector[] => vectors('chains.json').filter((vector) => vector.name === name);
  const bytes = (name: string) => named(name).map((vector) => unhex(vector.hex));
  const texts = (name: string) => bytes(name).map(toBase64);
  const { election, chain, bundle } = named('added chain')[0] as Vector & Record<'election' | 'chain' | 'bundle', string>;
  return {
    election,
    chain,
    bundle: unhex(bundle),
    genesis: bytes('genesis')[0] ?? new Uint8Array(),
    inherited: texts('inherited handover'),
    own: texts('own handover')[0] ?? '',
    ofMain: texts('the same change on the main chain')[0] ?? '',
    ofSibling: texts('the same change on another added chain')[0] ?? '',
    ballots: bytes('ballot'),
    receipts: texts('receipt'),
    electionProof: texts('election proof')[0] ?? '',
  };
}

/** Returns a seeded pseudo-random generator. */
export function numbers(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

const seedOf = (authority: number) => new Uint8Array(32).fill(authority + 1);

export function network(authorities: number, quorum: number): Genesis {
  const named = (name: string, n: number) => ({ name, key: hex(publicKey(seedOf(n))) });
  return {
    network: 'test',
    foundedAt: 1_000n,
    epoch: {
      number: 0,
      authorities: Array.from({ length: authorities }, (_, n) => named(`authority-${n}`, n)),
      quorum,
      leader: 'fixed',
      timers: { leaderTimeout: 1, viewTimeout: 2, timeoutMax: 3, standstill: 4 },
    },
    officers: [named('officer', 99)],
    partitions: 1,
  };
}

/** Builds a valid receipt for one entry in the first of `blocks` blocks. `signers` certify the last block. */
export async function receiptOf(
  genesis: Genesis,
  signers: number[],
  { blocks = 1, partition = 0, change = (header: Header) => header } = {},
): Promise<Receipt> {
  const chain = await chainId(await genesisDigest(genesis), partition);
  const entry = 'e1'.repeat(32);
  const payloadRoot = await leafHash(unhex(entry));
  const headers: Header[] = [];
  let parent = { view: 4n, hash: '00'.repeat(32) };
  for (let n = 0n; n < BigInt(blocks); n += 1n) {
    const header = change({
      chain,
      epoch: 0,
      view: 5n + 2n * n,
      height: 3n + n,
      parent,
      payloadRoot,
      entries: 1,
      stateRoot: '55'.repeat(32),
      timestamp: 2_000n + n,
      preference: null,
      successor: null,
    });
    headers.push(header);
    parent = { view: header.view, hash: await blockHash(header) };
  }
  const statement = { kind: 'finalize', view: parent.view, block: parent.hash } as const;
  return {
    election: '7a'.repeat(16),
    ballot: 'ba'.repeat(32),
    entry,
    position: { height: headers[0]?.height ?? 3n, index: 0 },
    proof: { index: 0n, size: 1n, hashes: [] },
    headers,
    certificate: certify(chain, statement, signers),
  };
}

export function certify(chain: string, statement: Certificate['statement'], signers: number[]): Certificate {
  const message = voteBytes(chain, 0, statement);
  return {
    statement,
    signatures: signers.map((authority) => ({ authority, signature: hex(sign(seedOf(authority), message)) })),
  };
}

/** Returns a root of trust without handovers. */
export const trustRootOf = (genesis: Uint8Array): TrustRoot => ({ genesis, handovers: [] });
export const encodedGenesis = (genesis: Genesis): TrustRoot => trustRootOf(encode(genesisCodec, genesis));
export const encodedReceipt = (receipt: Receipt): string => toBase64(encode(receiptCodec, receipt));
