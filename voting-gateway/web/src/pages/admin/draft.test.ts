import { describe, expect, it } from 'vitest';
import { SERVER_TRUSTEE } from 'voting-sdk/api/secrecy';
import type { Election } from 'voting-sdk/api/types';
import { draftIssues, publishIssues } from './checklist';
import { contestOf, draftFrom, draftFromTemplate, isSame, moved, newDraft, newOption, toApi } from './draft';
import type { Draft, QuestionDraft } from './model';
import { newTrustee, trusteesOf } from './trustees';
import { METHODS } from 'voting-sdk/api/counting';
import { supportedRules } from './methods';
import { atWall } from './moment';

const NOW = Date.parse('2030-01-01T12:00:00Z');
const ZONE = 'Europe/Berlin';

const options = (...names: string[]) => names.map((name) => ({ ...newOption(), name }));

function draft(question: Partial<QuestionDraft> = {}, changes: Partial<Draft> = {}): Draft {
  const empty = newDraft(ZONE, NOW);
  const [first] = empty.questions as [QuestionDraft];
  return { ...empty, title: 'Board', questions: [{ ...first, title: 'Who?', options: options('Ada', 'Bob', 'Eve'), ...question }], ...changes };
}

const keyOf = (place: number): string => String(place % 10).repeat(64);
const trustees = (...names: string[]) => names.map((name, place) => ({ ...newTrustee(), name, publicKey: keyOf(place) }));
const sealedBy = (...names: string[]): Partial<Draft> => ({ secrecy: 'guarded', trustees: trustees(...names) });
const many = (count: number) => options(...Array.from({ length: count }, (_, place) => `Option ${place}`));

/** Returns the response that the API would send. */
function answer(sent: Draft): Election {
  const api = toApi(sent);
  const sealing = api.secrecy === 'secret' ? { threshold: 1, min_ballots: 1, trustees: [{ name: SERVER_TRUSTEE, key: keyOf(9) }] } : api.sealing;
  return { ...api, sealing, contests: sent.questions.map(contestOf), description: api.description ?? '' } as unknown as Election;
}

const codes = (sent: Draft) => draftIssues(sent, NOW).map(({ code }) => code);

describe('a draft', () => {
  it('says to the API what it means', () => {
    expect(toApi(draft({ method: 'score', maxScore: 10, quorum: 20, majority: 'simple' }, { title: ' Board ' }))).toEqual({
      title: 'Board',
      description: '',
      start_date: '2030-01-02T07:00:00.000Z',
      end_date: '2030-01-09T19:00:00.000Z',
      timing: 'fixed',
      results: 'after-close',
      revote: 'first-counts',
      secrecy: 'secret',
      contests: [
        {
          title: 'Who?',
          method: 'score',
          options: ['Ada', 'Bob', 'Eve'].map((name) => ({ name, description: '' })),
          seats: 1,
          min: 1,
          max: 3,
          allow_blank: true,
          max_score: 10,
          majority: 'simple',
          quorum_percent: 20,
          quorum_of: 'voters',
          ties: 'lot',
          order: 'listed',
          withdrawn: [],
        },
      ],
    });
  });

  it.each(METHODS)('comes back from the API as it was: %s', (method) => {
    const sent = draft({ method, seats: method === 'instant-runoff' ? null : 2, max: method === 'approval' ? 2 : null });
    const back = draftFrom(answer(sent), 'Asia/Kathmandu');
    expect(toApi(back)).toEqual(toApi(sent));
    expect(isSame(back, sent)).toBe(true);
  });

  it('has names stand in an order drawn, and answers never', () => {
    const drawn = { order: 'drawn' } as const;
    const orderOf = (question: Partial<QuestionDraft>) => toApi(draft({ ...drawn, ...question })).contests[0]?.order;
    expect([orderOf({}), orderOf({ order: 'listed' }), orderOf({ kind: 'motion' }), orderOf({ options: options('Yes', 'No') })]).toEqual(['drawn', 'listed', 'listed', 'listed']);
    expect(toApi(draftFrom(answer(draft(drawn)), ZONE))).toEqual(toApi(draft(drawn)));
  });

  it.each(METHODS)('sends nothing that the method does not take: %s', (method) => {
    const contest = contestOf({ ...(draft().questions[0] as QuestionDraft), method, seats: 2, min: 2, max: 2, maxScore: 9, majority: 'simple', quorum: 50, quorumOf: 'weight', ties: 'fail' });
    const takes = supportedRules(method);
    expect(contest.seats).toBe(takes.seats ? 2 : 1);
    expect(contest.min).toBe(takes.limits ? 2 : 1);
    expect(contest.max_score).toBe(takes.maxScore ? 9 : 0);
    expect(contest.thresholds).toEqual({
      majority: takes.thresholds ? 'simple' : 'most-votes',
      quorum_percent: 50,
      quorum_of: 'weight',
      ties: takes.ties ? 'fail' : 'lot',
    });
  });

  it('is sealed by its trustees, with the usual numbers filled in', () => {
    const sent = draft({}, { ...sealedBy('Ann', ' Ben ', '', 'Cyd'), trustees: [...trustees('Ann', ' Ben '), newTrustee(), ...trustees('Cyd')] });
    expect(toApi(sent)).toMatchObject({
      secrecy: 'sealed',
      sealing: { threshold: 2, min_ballots: 3, trustees: [{ name: 'Ann', key: keyOf(0) }, { name: 'Ben', key: keyOf(1) }, { name: 'Cyd', key: keyOf(0) }] },
    });
    const back = draftFrom(answer(sent), ZONE);
    expect(isSame(back, sent)).toBe(true);
    expect([back.threshold, back.minBallots]).toEqual([null, null]);
    const pasted = draft({}, { secrecy: 'guarded', trustees: [{ ...newTrustee(), name: 'Ann', publicKey: ` ${'AB'.repeat(16)}\n${'cd'.repeat(16)} ` }] });
    expect(toApi(pasted).sealing?.trustees).toEqual([{ name: 'Ann', key: 'ab'.repeat(16) + 'cd'.repeat(16) }]);
  });

  it("is sealed by the office's trustees, unless others are named", () => {
    const office = { threshold: 2, min_ballots: 5, trustees: ['Ann', 'Ben'].map((name, place) => ({ name, key: keyOf(place) })) };
    const sent = { ...draft(), ...newDraft(ZONE, NOW, office), title: 'Board', questions: draft().questions };
    expect(toApi(sent)).toMatchObject({ secrecy: 'sealed', sealing: office });
    expect([sent.threshold, sent.minBallots]).toEqual([null, 5]);
    expect(newDraft(ZONE, NOW, { ...office, areSimulated: true }).secrecy).toBe('secret');
    const open = answer(draft({}, { secrecy: 'open' }));
    expect(trusteesOf(draftFrom(open, ZONE, office))).toEqual(office.trustees);
    expect(trusteesOf(draftFrom(answer(draft({}, sealedBy('Cyd'))), ZONE, office))).toEqual([{ name: 'Cyd', key: keyOf(0) }]);
  });

  it('is not saved while its trustees are missing', () => {
    expect(draftIssues(draft({}, { secrecy: 'guarded' }), NOW)).toEqual([{ step: 'rules', code: 'noTrustees' }]);
  });

  it.each(METHODS)('keeps its level when it is saved, edited or copied: %s', (method) => {
    const office = { threshold: 1, min_ballots: 3, trustees: [{ name: 'Office', key: keyOf(7) }] };
    for (const level of [{ secrecy: 'secret' }, sealedBy('Ann'), { secrecy: 'open' }] satisfies Partial<Draft>[]) {
      const sent = draft({ method }, level);
      expect(codes(sent)).toEqual([]);
      expect(draftFrom(answer(sent), ZONE, office).secrecy).toBe(level.secrecy);
      expect(draftFromTemplate(answer(sent), ZONE, NOW, office).secrecy).toBe(level.secrecy);
    }
  });

  it('names the server without its key, which it chooses itself', () => {
    const sealing = { threshold: 1, min_ballots: 2, trustees: [{ name: SERVER_TRUSTEE }] };
    expect(toApi(draftFrom(answer(draft({}, { minBallots: 2 })), ZONE))).toMatchObject({ secrecy: 'sealed', sealing });
    const copy = draftFromTemplate(answer(draft({}, sealedBy('Ann', SERVER_TRUSTEE))), ZONE, NOW);
    expect(toApi(copy).sealing?.trustees).toEqual([{ name: 'Ann', key: keyOf(0) }, { name: SERVER_TRUSTEE }]);
    expect(publishIssues(copy, NOW, { onRoll: 3, waiting: false })).toEqual([]);
  });

  it.each<[string[], Partial<QuestionDraft>]>([
    [['secretScored'], { method: 'score', max: 2 }],
    [['secretScored'], { method: 'score', min: 2 }],
    [[], { method: 'schulze', options: many(100) }],
    [['secretRanked'], { method: 'schulze', options: many(101) }],
    // 88 + 6 + 170 · 324 + 132 is 55,306 bytes, ten too many.
    [[], { options: many(168) }],
    [['secretLarge'], { options: many(169) }],
    [['secretLarge'], { method: 'score', maxScore: 100 }],
  ])('reports %j instead of becoming open (%#)', (issues, question) => {
    expect(codes(draft(question))).toEqual(issues);
    expect(codes(draft(question, sealedBy('Ann')))).toEqual(issues);
    expect(toApi(draft(question)).secrecy).toBe('secret');
    expect(codes(draft(question, { secrecy: 'open' }))).toEqual([]);
  });

  it('is not published with secret rankings on a weighted or huge roll', () => {
    const issues = (sent: Draft, onRoll: number, isWeighted: boolean) => publishIssues(sent, NOW, { onRoll, isWeighted, waiting: false }).map(({ code }) => code);
    const ranked = draft({ method: 'borda' });
    expect([issues(ranked, 100_000, false), issues(ranked, 5, true), issues(ranked, 100_001, false)]).toEqual([[], ['secretWeights'], ['secretRoll']]);
    expect([issues(draft(), 100_001, true), issues({ ...ranked, secrecy: 'open' }, 100_001, true)]).toEqual([[], []]);
  });

  it('leaves out empty options and keeps withdrawn ones in their place', () => {
    const [ada, bob] = options('Ada', 'Bob');
    const contest = contestOf({ ...(draft().questions[0] as QuestionDraft), options: [...options(' '), { ...ada!, withdrawn: true }, bob!] });
    expect(contest.options.map(({ name }) => name)).toEqual(['Ada', 'Bob']);
    expect(contest.withdrawn).toEqual([0]);
  });

  it('moves members and leaves the ends alone', () => {
    expect(moved([1, 2, 3], 0, 2)).toEqual([2, 3, 1]);
    expect(moved([1, 2, 3], 2, 1)).toEqual([1, 3, 2]);
    expect(moved([1, 2, 3], 0, -1)).toEqual([1, 2, 3]);
    expect(moved([1, 2, 3], 2, 3)).toEqual([1, 2, 3]);
  });
});

describe('the rule for ties', () => {
  const tiesOf = (question: Partial<QuestionDraft>) => contestOf(draft(question).questions[0] as QuestionDraft).ties;

  it('goes with the options until somebody chooses it', () => {
    expect([tiesOf({}), tiesOf({ options: options('Yes', 'No', '') }), tiesOf({ options: options('Ja', 'Nein', 'Enthaltung') })]).toEqual(['lot', 'fail', 'fail']);
    expect([tiesOf({ ties: 'fail' }), tiesOf({ options: options('Yes', 'No'), ties: 'lot' })]).toEqual(['fail', 'lot']);
  });

  it('stays with a saved motion whose answers are renamed', () => {
    const [question] = draftFrom(answer(draft({ options: options('Yes', 'No') })), ZONE).questions as [QuestionDraft];
    expect(tiesOf({ ...question, options: options('Yes, from next year', 'No') })).toBe('fail');
    const [people] = draftFrom(answer(draft()), ZONE).questions as [QuestionDraft];
    expect(tiesOf({ ...people, options: options('Yes', 'No') })).toBe('fail');
  });
});

describe('the checklist', () => {
  it('finds nothing in what is complete', () => {
    expect(codes(draft())).toEqual([]);
    expect(publishIssues(draft({}, { secrecy: 'open' }), NOW, { onRoll: 1, waiting: false })).toEqual([]);
    expect(publishIssues(draft({}, sealedBy('Ann', 'Ben', 'Cyd')), NOW, { onRoll: 3, waiting: false })).toEqual([]);
  });

  it('finds what an empty draft lacks, step by step', () => {
    expect(publishIssues(newDraft(ZONE, NOW), NOW, { onRoll: 0, waiting: false }).map(({ step, code }) => `${step} ${code}`)).toEqual([
      'basics title',
      'questions questionTitle',
      'questions noOption',
      'voters noVoters',
    ]);
    expect(publishIssues(draft({}, { secrecy: 'open' }), NOW, { onRoll: 3, waiting: true }).map(({ code }) => code)).toEqual(['listWaits']);
  });

  it.each<[string, Partial<QuestionDraft>]>([
    ['sameOption', { options: options('Ada', 'Bob', 'Ada ') }],
    ['sameOption', { options: options('علی\u200cرضا', 'علیرضا') }],
    ['longName', { options: options('ä'.repeat(151)) }],
    ['limits', { method: 'approval', min: 3, max: 2 }],
    ['limits', { method: 'approval', max: 4 }],
    ['limits', { method: 'approval', max: 1.5 }],
    ['seats', { seats: 1_001 }],
    ['seats', { seats: 0 }],
    ['score', { method: 'score', maxScore: 101 }],
    ['quorum', { quorum: 101 }],
    ['majoritySeats', { seats: 2, majority: 'simple' }],
    ['majoritySeats', { seats: 2, majority: 'two-thirds' }],
    ['majoritySeats', { method: 'approval', seats: 2, max: 1, majority: 'absolute' }],
    ['majorityScores', { method: 'score', majority: 'absolute' }],
  ])('finds %s in %j', (code, question) => {
    expect(codes(draft(question))).toEqual([code]);
  });

  it('takes majorities that as many can reach as there are seats', () => {
    const reachable: Partial<QuestionDraft>[] = [
      { majority: 'absolute' },
      { method: 'approval', seats: 3, majority: 'absolute' },
      { seats: 3, max: 2, majority: 'two-thirds' },
      { method: 'score', majority: 'simple' },
    ];
    for (const question of reachable) expect(codes(draft(question)), JSON.stringify(question)).toEqual([]);
  });

  it('finds that sealed ballots of so few voters would not be decrypted', () => {
    const issues = (minBallots: number | null, onRoll: number) => publishIssues(draft({}, { ...sealedBy('Ann'), minBallots }), NOW, { onRoll, waiting: false });
    expect(issues(null, 2)).toEqual([{ step: 'voters', code: 'fewVoters', value: 3 }]);
    expect([...issues(null, 3), ...issues(2, 2)]).toEqual([]);
  });

  it.each<[string, Partial<Draft>]>([
    ['trusteeName', { trustees: [...trustees('Ann'), { ...newTrustee(), publicKey: keyOf(5) }] }],
    ['trusteeKey', { trustees: [{ ...newTrustee(), name: 'Ann', publicKey: 'abc' }] }],
    ['sameTrustee', { trustees: [...trustees('Ann', 'Ann')] }],
    ['sameTrustee', { trustees: [...trustees('Ann'), { ...newTrustee(), name: 'Ben', publicKey: keyOf(0) }] }],
    ['threshold', { trustees: trustees('Ann', 'Ben'), threshold: 3 }],
    ['threshold', { trustees: trustees('Ann', 'Ben'), threshold: 0 }],
    ['minBallots', { trustees: trustees('Ann', 'Ben'), minBallots: 0 }],
    ['noTrustees', { trustees: trustees(SERVER_TRUSTEE) }],
    ['serverAlone', { trustees: trustees('Ann', SERVER_TRUSTEE), threshold: 1 }],
  ])('finds %s among trustees', (code, changes) => {
    expect(codes(draft({}, { ...changes, secrecy: 'guarded' }))).toEqual([code]);
    expect(codes(draft({}, { ...changes, secrecy: 'open' }))).toEqual([]);
  });

  it('finds times that cannot be', () => {
    expect(codes(draft({}, { opens: atWall(''), closes: atWall('2030-01-03T08:00') }))).toEqual(['opens']);
    expect(codes(draft({}, { closes: atWall('') }))).toEqual(['closes']);
    expect(codes(draft({}, { closes: atWall('2030-01-02T07:00') }))).toEqual(['order']);
    const over = { opens: atWall('2029-01-01T08:00'), closes: atWall('2029-01-02T08:00') };
    expect(codes(draft({}, over))).toEqual(['past']);
    expect(codes(draft({}, { ...over, timing: 'officer' }))).toEqual([]);
  });

  it('allows lists more seats than there are lists', () => {
    expect(codes(draft({ method: 'dhondt', seats: 101 }))).toEqual([]);
  });
});

it('keeps a partner in drafts and copies, and asks for three voters', () => {
  const guarded = draft({}, { secrecy: newDraft(ZONE, NOW, undefined, 'Hill').secrecy, minBallots: 1 });
  expect(toApi(guarded)).toMatchObject({ secrecy: 'secret', partner: true });
  expect(publishIssues(guarded, NOW, { onRoll: 2, waiting: false })).toEqual([{ step: 'voters', code: 'fewForPartner', value: 3 }]);

  const sealing = { threshold: 2, min_ballots: 3, trustees: [SERVER_TRUSTEE, 'Partner: Hill (https://hill.example)'].map((name) => ({ name, key: keyOf(1) })) };
  const stored = { ...answer(guarded), sealing } as Election;
  expect(isSame(draftFrom(stored, ZONE), guarded)).toBe(true);
  expect(draftFromTemplate(stored, ZONE, NOW)).toMatchObject({ secrecy: 'partner', partner: 'Hill' });
});

it('does not make a poll of an election whose quorum by weight was removed', () => {
  const question: QuestionDraft = { ...(draft().questions[0] as QuestionDraft), quorum: null, quorumOf: 'weight', ties: 'fail' };
  expect(contestOf(question).quorum_of).toBe('voters');
  expect(contestOf({ ...question, isPoll: true }).quorum_of).toBe('weight');
});

it('keeps a quorum of weight in a count by head', () => {
  const question: QuestionDraft = { ...(draft().questions[0] as QuestionDraft), quorum: 70, quorumOf: 'weight' };
  expect(contestOf(question).quorum_of).toBe('weight');
  expect(contestOf({ ...question, isByHead: true }).quorum_of).toBe('weight');
});
