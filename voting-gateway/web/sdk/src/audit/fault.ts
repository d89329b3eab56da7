/** The error of a failed verification. */

/** The stages of a verification, in order. */
const CHECKS = ['board', 'ledger', 'complete', 'life', 'voters', 'attendance', 'ballots', 'seals', 'tests', 'paper', 'sums', 'mixes', 'decryption', 'result'] as const;
export type Check = (typeof CHECKS)[number];

export class Fault extends Error {
  override readonly name = 'Fault';
  /** Codes of the affected ballots. */
  ballots: string[];

  constructor(
    readonly check: Check,
    /** Selects the text in `verify.faults`. */
    readonly code: string,
    readonly details: { detail?: string; ballot?: string; height?: bigint; trustee?: number } = {},
  ) {
    super(`${check}: ${code}${details.detail === undefined ? '' : `: ${details.detail}`}`);
    this.ballots = details.ballot === undefined ? [] : [details.ballot];
  }
}

/** Throws a `Fault` unless the condition holds. */
export function require(holds: boolean, check: Check, code: string, details?: Fault['details']): asserts holds {
  if (!holds) throw new Fault(check, code, details);
}
