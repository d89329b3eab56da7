/**
 * A test of the seal, as it travels to a second device: `https://HOST/app/check-seal#TEST` (docs/SPEC.md, 20.2).
 *
 * Sealing is a function of the ballot's content and a seed. So a test holds only those and the ballot's code, and the second
 * device seals again. Nothing is signed: anybody can make a test for any voter and any choice, so it proves nothing to others.
 */
import { Problem } from '../../api/problem.js';
import { type BallotContent, ballotContent } from '../../ballot/ballot.js';
import { fromBase64, toBase64 } from '../../ballot/base64.js';
import { codeOfHash } from '../../ballot/code.js';
import { decode, encode, fixed, Malformed, struct, u8 } from '../../ballot/codec.js';

/** The page that checks a test. Browsers do not send what follows the `#`. */
export const CHECK_PAGE = '/app/check-seal';
/** A link to that page, or to a partner's, where a pass may follow the test. */
const LINK = /\/app\/(?:check-seal|guarded\/\w+\/check)#([^&]*)/;
export const SEED_BYTES = 32;
const CODE_BYTES = 20;
const VERSION = 1;
/** More than the longest ballot. */
export const MAX_TEST_BYTES = 65_536;

export interface SealTest {
  /** The ballot's hash in hexadecimal. A link keeps only the part that makes the code. */
  hash: string;
  /** The seed of the ballot's randomness, in hexadecimal. */
  seed: string;
  /** The ballot before it was sealed. */
  plain: BallotContent;
}

const codec = struct<{ version: number } & SealTest>({
  version: u8,
  hash: fixed(CODE_BYTES),
  seed: fixed(SEED_BYTES),
  plain: ballotContent,
});

export const codeOfTest = ({ hash }: SealTest): string => codeOfHash(hash.padEnd(64, '0'));

/** Returns what follows the `#` in a test's link. It shows the choices. */
export function encodeSealTest({ hash, seed, plain }: SealTest): string {
  const base64 = toBase64(encode(codec, { version: VERSION, hash: hash.slice(0, 2 * CODE_BYTES), seed, plain }));
  return base64.replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');
}

/** Returns a test's link, without the gateway's address. */
export const pathOfTest = (test: SealTest): string => `${CHECK_PAGE}#${encodeSealTest(test)}`;

/** Reads a link, or a file that holds one. Line breaks do not matter. Throws `Problem`. */
export function parseSealTest(link: string): SealTest {
  const [, text = ''] = LINK.exec(link.replace(/\s/g, '')) ?? [];
  const base64 = text.replace(/-/g, '+').replace(/_/g, '/');
  try {
    const bytes = fromBase64(base64.padEnd(4 * Math.ceil(base64.length / 4), '='), MAX_TEST_BYTES);
    const { version, ...test } = decode(codec, bytes, MAX_TEST_BYTES);
    if (version === VERSION) return test;
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
  }
  throw new Problem({ code: 'invalid_link', status: 422, detail: 'this is not a test of the seal, or a part of it is missing' });
}
