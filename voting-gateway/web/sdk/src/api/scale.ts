/** Converts between the ledger's whole units and the votes that people read and write. It moves digits, and so never rounds. */

const MAX_DECIMALS = 4;

/** The number of decimals in a roll's weights: with two, 43275 units are 432.75 votes. */
export class Scale {
  readonly decimals: number;

  constructor(decimals = 0) {
    this.decimals = decimals;
  }

  /** The scale of an election or a meeting, or of one of its contests. A contest that is counted by head has whole votes. */
  static of(election: { weight_decimals?: number }, contest?: { by_head?: boolean }): Scale {
    return new Scale(contest?.by_head ? 0 : election.weight_decimals);
  }

  /** The coarsest scale that holds a typed number, or else the finest there is. */
  static fitting(typed: string): Scale {
    return new Scale(Math.min(MAX_DECIMALS, /[.,](\d*?)0*$/.exec(typed.trim())?.[1]?.length ?? 0));
  }

  /** The units in one vote. */
  get one(): number {
    return 10 ** this.decimals;
  }

  /** Writes units, or a figure of a count such as `1234.50000`, as votes. Whole votes keep the decimals of their method. */
  text(units: number | bigint | string, mark = '.'): string {
    if (this.decimals === 0) return String(units).replace('.', mark);
    const [whole = '', fraction = ''] = String(units).split('.');
    const digits = whole.padStart(this.decimals + 1, '0');
    const part = (digits.slice(-this.decimals) + fraction).replace(/0+$/, '');
    return digits.slice(0, -this.decimals) + (part && mark + part);
  }

  /** Reads votes as units. Returns null if they are too fine, or may have a separator of thousands. `mark` is the reader's. */
  parse(typed: string, mark = '.'): number | null {
    const [, whole, sign, fraction = ''] = /^(\d+)(?:([.,])(\d*))?$/.exec(typed.trim()) ?? [];
    const part = fraction.replace(/0+$/, '');
    if (whole === undefined || part.length > this.decimals) return null;
    const mayBeThousands = /^[1-9]\d{0,2}$/.test(whole) && fraction.length === 3;
    if (mayBeThousands && (sign !== mark || this.decimals < 3)) return null;
    const units = Number(whole + part.padEnd(this.decimals, '0'));
    return Number.isSafeInteger(units) ? units : null;
  }
}
