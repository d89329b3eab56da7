/** Elections with rules of their own or with striking, and forgeries that authorities who accept anything could certify. */
import { describe, expect, it } from 'vitest';

import type { Selection } from '../ballot/ballot.js';
import { contextOf, type DefinedContest, type Definition } from '../ballot/definition.js';
import { PLAIN_QUESTION } from '../ballot/statutes.js';
import type { Bylaws } from '../bylaws/types.js';
import { NO_TERMS, type Terms } from '../sealing/charter.js';
import { open, seal, verify, verifyBatch } from '../sealing/index.js';
import type { Determination } from './determinations.js';
import { reportDigest } from './report.js';
import { definitionOf, PLAIN, pseudonymOf, World } from './testing.js';

const BOARD: DefinedContest = {
  ...PLAIN,
  title: 'Board',
  method: 'approval',
  max: 2,
  options: ['Ada', 'Bob', 'Cyd'].map((name) => ({ name })),
};
const OPEN = { secrecy: 'open', sealing: undefined } as const;
const YOUNG = 1n << 32n;
const marks = (...cells: number[]): Selection => ({ marks: cells });
const strike = (voter: number, entitlement = 1n): Determination => ({
  voters: [{ pseudonym: pseudonymOf(voter), entitlement }],
  reason: 'Left the club',
});

/** Seven members who weigh 1, of whom six have a key. If there is a group, the first three are in it. */
class Club extends World {
  constructor(terms: Partial<Terms>, change: Partial<Definition> = OPEN) {
    super(definitionOf({ contests: [BOARD], ...change }));
    this.terms = { ...NO_TERMS, ...terms };
  }

  override async enrol(): Promise<void> {
    const hasGroup = this.terms.audiences.length > 0;
    await this.act({ do: 'weigh roll', roll: { size: 7n, weight: 7n } });
    if (hasGroup) await this.act({ do: 'count audiences', sizes: [{ voters: 3n, weight: 3n }] });
    await this.append(this.certification([1, 2, 3], hasGroup ? YOUNG + 1n : 1n), this.certification([4, 5, 6]));
  }

  /** Voter n gives the n-th selection in every contest. */
  async closedWith(...selections: Selection[]): Promise<this> {
    await this.open();
    await this.append(...selections.map((one, at) => this.vote(at + 1, ...this.definition.contests.map(() => one))));
    await this.close();
    return this;
  }

  async counted() {
    // The seed for lots comes with the block after the close.
    await (this.replay.seal ? this.decryptBy(1, 2) : this.append());
    await this.tally();
    return this.ledgerSummary();
  }
}

const electedIn = (ledger: Awaited<ReturnType<Club['ledgerSummary']>>) =>
  ledger?.count?.questions.filter(({ rules }) => rules).map(({ recount }) => recount?.elected?.map(({ who }) => who.name));

describe('a question with rules of its own', () => {
  const AMONG_THE_YOUNG = {
    audiences: ['Youth'],
    questions: [PLAIN_QUESTION],
    bylaws: [{ ballot: 'yes-no', conditions: [{ measure: 'votes', needs: 'more than 1/2', among: 'Youth' }] } satisfies Bylaws],
  };

  it('binds ballots to the rules and to striking, as the API shows them', async () => {
    const club = await new Club({ ...AMONG_THE_YOUNG, striking: true }).open();
    const shown = (rules: unknown, striking = true) =>
      contextOf({ ...club.definition, striking, contests: [{ ...BOARD, rules }] }, club.chain);
    const [rules] = AMONG_THE_YOUNG.bylaws;
    expect(await shown(rules)).toBe(club.replay.ballotContext);
    expect(await shown(rules, false)).not.toBe(club.replay.ballotContext);
    expect(await shown({ ...rules, ballot: 'yes-no-by-share' })).not.toBe(club.replay.ballotContext);
    expect(await shown({ ...rules, ballot: 'of-a-later-version' })).toBeNull();
  });

  it.each([OPEN, {}])('is counted in a group too, if its secrecy is %o', async (secrecy) => {
    const [young, old] = [marks(1, 3), marks(0, 5)];
    const ledger = await (await new Club(AMONG_THE_YOUNG, secrecy).closedWith(young, young, old, old, old, old)).counted();
    expect(ledger).toMatchObject({ totals: [{ options: [4, 2, 0, 2, 0, 4] }], count: { questions: [{ method: 'yes-no' }] } });
    expect(electedIn(ledger)).toEqual([['Bob']]);
  });

  it('is withheld if those outside the group are too few', async () => {
    const club = await new Club(AMONG_THE_YOUNG, {}).closedWith(marks(0), marks(0), marks(0), marks(1));
    expect((await club.sums()).sums).toEqual([[], []]);
    expect(await club.counted()).toMatchObject({ count: { questions: [{ isWithheld: true, recount: null }] } });
  });

  it('refuses a ballot that breaks a bound, sealed or not', async () => {
    const plain = await new Club({ bylaws: [{ ballot: 'yes-no' }] }).open();
    for (const cells of [marks(0, 3), marks(0, 1, 2)]) await expect(plain.append(plain.vote(1, cells))).rejects.toThrow('overvote');

    const { replay } = await new Club({ bylaws: [{ ballot: 'yes-no' }] }, {}).open();
    const [sealing, voter] = [replay.seal?.sealing ?? expect.unreachable(), '11'.repeat(32)];
    expect(() => seal(sealing, voter, 1, [marks(0, 3)])).toThrow('does not accept');
    const honest = seal(sealing, voter, 1, [marks(0, 4)]);
    expect(open(sealing, honest.ballot, honest.challenge()?.opening ?? [])).toEqual([marks(0, 4)]);
    // These bounds take as many branches, and let one candidate have both yes and no.
    const contests = sealing.contests.map((rules) => ({
      ...rules,
      bounds: rules.bounds?.map((bound) => ({ ...bound, plus: bound.plus.slice(0, 1) })),
    }));
    const forged = seal({ ...sealing, contests }, voter, 1, [marks(0, 3)]).ballot;
    expect(() => verify(sealing, forged)).toThrow('sealed_limit');
    expect(verifyBatch(sealing, [honest.ballot, forged]).map(Array.isArray)).toEqual([true, false]);
  });

  it('keeps the winner of an earlier question out, and finds a report that does not', async () => {
    const club = new Club({ bylaws: [{}, { one_office: true }] }, { ...OPEN, contests: [BOARD, { ...BOARD, title: 'Auditor' }] });
    await club.closedWith(marks(0, 1), marks(0));
    expect(electedIn(await club.counted())).toEqual([['Bob']]);

    const [report, { contests }] = [club.report ?? expect.unreachable(), club.definition];
    const forged = await new Club(club.terms, { ...OPEN, contests }).closedWith(marks(0, 1), marks(0));
    forged.report = {
      ...report,
      contests: contests.map(({ title }) => ({ ...(report.contests[0] ?? expect.unreachable()), title })),
    };
    await forged.act({ do: 'tally', report: reportDigest(forged.report) });
    await expect(forged.ledgerSummary()).rejects.toThrow('other_winner');
  });

  it('is refused if no count can apply the rules', async () => {
    const flawed: Bylaws[] = [
      {},
      { ballot: 'strike-outs' },
      { ties: ['more-votes'] },
      { conditions: [{ measure: 'turnout', needs: 'at least 1', among: 'Nobody' }] },
    ];
    for (const rules of flawed) await expect(new Club({ bylaws: [rules] }).define()).rejects.toThrow('invalid_definition');
  });
});

describe('a tie that a person decides', () => {
  const tied = async () => {
    const club = await new Club({ bylaws: [{ ties: ['person'] }] }).closedWith(marks(0), marks(2));
    await club.append();
    return club;
  };
  const decision = (among: number[]): Determination => ({
    contest: 0,
    decision: { purpose: 'election', among, picked: [2], by: 'The chair' },
  });

  it('is named, and decides the count', async () => {
    const club = await tied();
    await club.determine(decision([0, 2]));
    const ledger = await club.counted();
    expect(ledger?.incidents).toMatchObject([
      { kind: 'tie', title: 'Board', among: ['Ada', 'Cyd'], picked: ['Cyd'], by: 'The chair', apportions: false },
    ]);
    expect(electedIn(ledger)).toEqual([['Cyd']]);
  });

  it('must be decided before the count ends, and must exist', async () => {
    await expect((await tied()).counted()).rejects.toThrow('tie_open');
    const club = await tied();
    await club.determine(decision([1, 2]));
    await expect(club.ledgerSummary()).rejects.toThrow('no_such_tie');
  });
});

describe('striking', () => {
  it('takes ballots out of the sums, and voters out of the quorum', async () => {
    const contests = [{ ...BOARD, thresholds: { ...BOARD.thresholds, quorum_percent: 60 } }];
    const club = await new Club({ striking: true }, { contests }).closedWith(marks(0), marks(1), marks(1), marks(0));
    for (const voter of [1, 7]) await club.determine(strike(voter));
    await expect(
      club.append(club.trusteeEntry(1, { part: { aggregate: '00'.repeat(64), trustee: 1, contests: [] } })),
    ).rejects.toThrow('roll_not_final');
    await club.determine('final roll');
    await expect(club.determine(strike(2))).rejects.toThrow('roll_final');
    expect(await club.counted()).toMatchObject({
      counted: 3,
      struck: { ballots: 1, isFinal: true },
      incidents: [1, 0].map((ballots) => ({ kind: 'strike', voters: 1, ballots, reason: 'Left the club' })),
      totals: [{ options: [1, 2, 0] }],
    });
    expect(club.report?.contests[0]?.verdict).toMatchObject({ quorum: 3n, ballots: 3n });
  });

  it('must be announced and fit the roll, and is for good', async () => {
    await expect((await new Club({}).open()).determine(strike(1))).rejects.toThrow('striking_not_announced');
    const club = await new Club({ striking: true }).open();
    await expect(club.determine(strike(1, 2n))).rejects.toThrow('invalid_strike');
    await expect(club.determine('final roll')).rejects.toThrow('wrong_phase');
    for (const voter of [1, 7]) await club.determine(strike(voter));
    await expect(club.append(club.vote(1, marks(0)))).rejects.toThrow('voter_struck');
    await expect(club.append(club.replacementEntry(1, 9))).rejects.toThrow('voter_struck');
    await expect(club.append(club.certification([8]))).rejects.toThrow('roll_full');
    await club.close();
    await expect(club.act({ do: 'tally', report: '00'.repeat(32) })).rejects.toThrow('roll_not_final');
  });
});
