/** Ledger positions, `HEIGHT.INDEX`. They compare as two numbers, and the height may need 64 bits. */

export interface Position {
  /** The gateway's original text, used to resume. */
  text: string;
  height: bigint;
  index: number;
}

export function parsePosition(text: unknown): Position | null {
  if (typeof text !== 'string') return null;
  const parts = /^(0|[1-9]\d{0,19})\.(0|[1-9]\d{0,9})$/.exec(text);
  return parts ? { text, height: BigInt(parts[1] ?? ''), index: Number(parts[2]) } : null;
}

/** Whether `one` is later in the ledger than `other`. */
export function isAfter(one: Position, other: Position): boolean {
  return one.height === other.height ? one.index > other.index : one.height > other.height;
}
