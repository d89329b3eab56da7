/**
 * Verifies that an election's partner has a ballot in its own history.
 *
 *   entry ─inclusion proof─▶ root of the board ◀─ statement ◀─ the partner's cosignature
 *
 * A statement is a C2SP checkpoint of the board, with four more lines about the rest of the history.
 */
import type { Partner } from '../api/partner.js';
import { Problem } from '../api/problem.js';
import type { Schemas } from '../api/types.js';
import { parseSignedBallot } from '../ballot/ballot.js';
import { fromBase64 } from '../ballot/base64.js';
import { concat, equal, hex, Malformed, unhex } from '../ballot/codec.js';
import { sha256 } from '../ballot/hash.js';
import { leafHash, proofRoot } from '../ballot/merkle.js';

const COSIGNATURE = 4;
const ID_BYTES = 4;
const TIME_BYTES = 8;
const SIGNATURE_BYTES = 64;
const HASH_BYTES = 32;
/** The first byte of an entry that casts a ballot. */
const CAST = 2;
/** The longest entry that a board can hold. */
const MAX_ENTRY_BYTES = 65_535;

/** A later version may add lines at the end. Numbers have at most 15 digits, so that they are exact. */
const STATEMENT =
  /^(\S+)\n(0|[1-9]\d{0,14})\n(\S+)\ngenesis ([0-9a-f]{64})\nblock (0|[1-9]\d{0,14}) ([0-9a-f]{64})\nlog ([0-9a-f]{64})\nphase ([a-z]+)\n/;

/** The history of an election, as far as its partner has verified it. Hashes are in hexadecimal. */
export interface PartnerStatement {
  /** The name of the election's board. */
  origin: string;
  /** The number of ballots on the board, and the root of their tree. */
  size: number;
  root: string;
  /** The genesis that the partner has pinned. */
  genesis: string;
  /** The last block that it has verified. */
  height: number;
  block: string;
  log: string;
  phase: string;
  /** When it signed, in Unix seconds by its own clock. */
  seconds: number;
}

/** The ballot that a confirmation must be for. */
export interface ConfirmedBallot {
  /** From `partnerOf`. A vote by name has the partner of its meeting. */
  partner: Pick<Partner, 'url' | 'key'>;
  chain: string;
  election: string;
  /** The ballot's hash, as on its receipt. Or the bytes of its entry, which the gateway sends only if the ballot is sealed. */
  ballot: string | Uint8Array;
}

/** Returns what the partner has signed about the ballot's election. Throws `confirmation_invalid` unless that covers the ballot. */
export async function verifyConfirmation(
  { note, index, hashes, entry }: Schemas['PartnerConfirmation'],
  { partner, chain, election, ballot }: ConfirmedBallot,
): Promise<PartnerStatement> {
  try {
    const statement = await verifyStatement(note, partner);
    if (statement.origin !== `voting/${chain}/${election}`) throw new Malformed('it is about another election');
    const leaf = await leafHash(typeof ballot === 'string' ? await entryOf(ballot, entry) : ballot);
    const isWellFormed = Number.isSafeInteger(index) && index >= 0 && hashes.every((hash) => /^[0-9a-f]{64}$/.test(hash));
    const root = isWellFormed && (await proofRoot({ index: BigInt(index), size: BigInt(statement.size), hashes }, leaf));
    if (root !== statement.root) throw new Malformed('it does not cover this ballot');
    return statement;
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    throw new Problem({ code: 'confirmation_invalid', status: 422, detail: `the confirmation is invalid: ${error.message}` });
  }
}

async function entryOf(hash: string, base64: string | undefined): Promise<Uint8Array> {
  if (base64 === undefined) throw new Malformed('it comes without the ballot');
  const entry = fromBase64(base64, MAX_ENTRY_BYTES);
  if (entry[0] === CAST && (await parseSignedBallot(entry.subarray(1), '')).hash === hash) return entry;
  throw new Malformed('it is for another ballot');
}

async function verifyStatement(note: string, partner: ConfirmedBallot['partner']): Promise<PartnerStatement> {
  const end = note.lastIndexOf('\n\n') + 1;
  const text = note.slice(0, end);
  const found = STATEMENT.exec(text);
  if (!found || !note.endsWith('\n')) throw new Malformed('it has no statement');
  const [, origin = '', size, root = '', genesis = '', height, block = '', log = '', phase = ''] = found;
  const seconds = await signedAt(text, note.slice(end + 1).split('\n'), partner);
  return {
    origin,
    size: Number(size),
    root: hex(fromBase64(root, HASH_BYTES)),
    genesis,
    height: Number(height),
    block,
    log,
    phase,
    seconds,
  };
}

/** Verifies the partner's line among a note's signatures (https://c2sp.org/tlog-cosignature), and returns its time. */
async function signedAt(text: string, lines: string[], { url, key }: ConfirmedBallot['partner']): Promise<number> {
  const { verify } = await import('../ballot/strict.js');
  const utf8 = new TextEncoder();
  const name = url.replace(/^\w+:\/\//, '');
  const id = (await sha256(concat(utf8.encode(`${name}\n`), Uint8Array.of(COSIGNATURE), unhex(key)))).subarray(0, ID_BYTES);
  const prefix = `— ${name} `;
  const line = lines.find((one) => one.startsWith(prefix)) ?? '';
  const bytes = fromBase64(line.slice(prefix.length), ID_BYTES + TIME_BYTES + SIGNATURE_BYTES);
  const seconds = bytes.subarray(ID_BYTES, ID_BYTES + TIME_BYTES).reduce((value, byte) => value * 256 + byte, 0);
  const message = utf8.encode(`cosignature/v1\ntime ${seconds}\n${text}`);
  if (equal(bytes.subarray(0, ID_BYTES), id) && verify(unhex(key), message, bytes.subarray(ID_BYTES + TIME_BYTES))) return seconds;
  throw new Malformed('the partner has not signed it');
}
