/** Majorities, motions, audiences, re-open nominations, files and paper in a draft. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Audience, type StoredElection, withGone } from './audience';
import { draftIssues, publishIssues } from './checklist';
import {
  asKind,
  asMethod,
  contestOf,
  copyOf,
  draftFrom,
  draftFromTemplate,
  moved,
  newDraft,
  newOption,
  newQuestion,
  requestOf,
  toApi,
  withReopen,
} from './draft';
import { focusField } from './fieldPath';
import { needed } from './majority';
import { changedByBoth, merge } from './merge';
import type { Draft, FractionDraft, OptionDraft, QuestionDraft } from './model';

const NOW = Date.parse('2030-01-01T12:00:00Z');
const YOUTH = { column: 'Section', value: 'Youth' };
const [PHOTO, STATEMENT, PDF] = ['a', 'b', 'c'].map((digit) => digit.repeat(64)) as [string, string, string];

const option = (name: string, more: Partial<OptionDraft> = {}): OptionDraft => ({ ...newOption(), name, ...more });
const question = (more: Partial<QuestionDraft> = {}): QuestionDraft => ({
  ...newQuestion(),
  title: 'Who?',
  options: [option('Ada'), option('Bob')],
  ...more,
});
const draft = (...questions: QuestionDraft[]): Draft => ({ ...newDraft('UTC', NOW), title: 'Meeting', secrecy: 'open', questions });
const fraction = (numerator: number | null, denominator: number, more: Partial<FractionDraft> = {}): Partial<QuestionDraft> => ({
  majority: 'other',
  fraction: { numerator, denominator, comparison: 'at-least', base: 'cast', ...more },
});

const seat = question({
  options: withReopen(
    [option('Ada'), option('Bob', { photo: PHOTO }), option('Eve', { statement: STATEMENT })],
    'Re-open nominations',
  ),
  audience: { name: 'Our juniors', groups: [YOUTH], except: ['7'] },
  isByHead: true,
  ...fraction(3, 5, { base: 'with-abstentions' }),
});
const motion = asKind(
  question({ title: 'Amend', text: 'One.\n\nTwo.', attachments: [{ name: 'Draft', sha256: PDF, bytes: 9 }] }),
  'formalMotion',
  ['For', 'Against'],
);

/** Returns what the gateway would hold. */
function stored(sent: Draft): StoredElection {
  const audiences = sent.questions.flatMap((one, contest) => (requestOf(one).audience ? [{ contest, ...one.audience }] : []));
  return JSON.parse(JSON.stringify({ ...toApi(sent), contests: sent.questions.map(contestOf), audiences })) as StoredElection;
}

describe('a majority', () => {
  it.each<[Partial<QuestionDraft>, object]>([
    [
      { majority: 'three-quarters' },
      { majority: 'most-votes', required_majority: { numerator: 3, denominator: 4, comparison: 'at-least', base: 'cast' } },
    ],
    [
      fraction(60, 100),
      { majority: 'most-votes', required_majority: { numerator: 3, denominator: 5, comparison: 'at-least', base: 'cast' } },
    ],
    [
      fraction(2, 3, { comparison: 'more-than' }),
      { majority: 'most-votes', required_majority: { numerator: 2, denominator: 3, comparison: 'more-than', base: 'cast' } },
    ],
    [fraction(4, 6), { majority: 'two-thirds' }],
    [fraction(50, 100, { comparison: 'more-than', base: 'entitled' }), { majority: 'absolute' }],
    [{ majority: 'three-quarters', method: 'schulze' }, { majority: 'most-votes' }],
  ])('is sent in lowest terms, or by its name: %j', (chosen, sent) => {
    const { majority, required_majority } = requestOf(question(chosen));
    expect({ majority, required_majority }).toEqual(sent);
  });

  it('comes back under its name', () => {
    expect(draftFrom(stored(draft(question(fraction(75, 100)))), 'UTC').questions[0]?.majority).toBe('three-quarters');
  });

  it.each<[Partial<QuestionDraft>, string[]]>([
    [fraction(1, 1), []],
    [fraction(1, 1, { comparison: 'more-than' }), ['fraction']],
    [fraction(4, 3), ['fraction']],
    [fraction(0, 3), ['fraction']],
    [fraction(null, 3), ['fraction']],
    [fraction(1.5, 3), ['fraction']],
    [fraction(1, 10_001), ['fraction']],
    [{ ...fraction(1, 2), seats: 2 }, []],
    [{ ...fraction(1, 2, { comparison: 'more-than', base: 'with-abstentions' }), seats: 2 }, ['majoritySeats']],
    [{ ...fraction(1, 4, { base: 'entitled' }), method: 'score' }, ['majorityScores']],
  ])('must be reachable: %j', (chosen, codes) => {
    expect(draftIssues(draft(question(chosen)), NOW).map(({ code }) => code)).toEqual(codes);
  });

  it('needs one more vote at an exact boundary only if it says "more than"', () => {
    const at = (comparison: FractionDraft['comparison'], base: number) =>
      needed({ numerator: 3, denominator: 4, comparison, base: 'cast' }, base);
    expect([at('at-least', 100), at('more-than', 100), at('at-least', 90), at('more-than', 90)]).toEqual([75, 76, 68, 68]);
  });
});

describe('a motion', () => {
  it('has for and against, and gives the typed options back', () => {
    expect(requestOf(motion)).toMatchObject({
      motion: true,
      options: [{ name: 'For' }, { name: 'Against' }],
      allow_blank: true,
      ties: 'fail',
      majority: 'simple',
    });
    const back = requestOf(asKind(motion, 'post', ['Yes', 'No']));
    expect(back).toMatchObject({ motion: undefined, options: [{ name: 'Ada' }, { name: 'Bob' }] });
  });

  it("does not take over a seat's photos or re-open nominations", () => {
    expect(requestOf(asKind(seat, 'formalMotion', ['For', 'Against']))).toMatchObject({
      reopen: undefined,
      presentations: undefined,
    });
  });
});

describe('what belongs to an option', () => {
  it('follows it when options are moved, removed or left empty', () => {
    const options = [
      option(''),
      ...moved(seat.options, 3, 0)
        .filter(({ name }) => name !== 'Ada')
        .reverse(),
    ];
    expect(requestOf({ ...seat, options })).toMatchObject({
      options: [{ name: 'Eve' }, { name: 'Bob' }, { name: 'Re-open nominations' }],
      reopen: 2,
      presentations: [
        { option: 0, statement: STATEMENT },
        { option: 1, photo: PHOTO },
      ],
    });
  });

  it('follows it when a copy of the election drops someone who withdrew', () => {
    const options = seat.options.map((one) => ({ ...one, withdrawn: one.name === 'Bob' }));
    const [copy] = toApi(draftFromTemplate(stored(draft({ ...seat, options })), 'UTC', NOW)).contests;
    expect(copy).toMatchObject({ reopen: 2, presentations: [{ option: 1, statement: STATEMENT }], audience: seat.audience });
  });

  it('is not dropped silently along with its name', () => {
    const options = [option('Ada'), option(' ', { photo: PHOTO })];
    expect(draftIssues(draft(question({ options })), NOW)).toMatchObject([{ code: 'optionName', item: 2, noun: 'candidate' }]);
  });

  it('is not re-open nominations among party lists, nor alone', () => {
    expect([asMethod(seat, 'dhondt'), asKind(seat, 'lists', [])].map((lists) => requestOf(lists).options.length)).toEqual([3, 3]);
    expect(draftIssues(draft(question({ options: withReopen([], 'Re-open') })), NOW)).toMatchObject([{ code: 'noOption' }]);
  });
});

describe('a draft with all of it', () => {
  const full: Draft = { ...draft(question(), seat, motion), paper: 'first-wins' };

  it('is the same after a reload, and as a template', () => {
    expect(toApi(draftFrom(stored(full), 'UTC'))).toEqual(toApi(full));
    expect(toApi(draftFromTemplate(stored(full), 'UTC', NOW))).toEqual(toApi(full));
  });

  it('keeps the audience with a question that is moved or duplicated', () => {
    const { contests } = toApi({ ...full, questions: [...moved(full.questions, 1, 0), copyOf(seat)] });
    expect(contests.map(({ audience }) => audience?.except)).toEqual([['7'], undefined, undefined, ['7']]);
    expect(copyOf(seat).options.map(({ key }) => key)).not.toContain(seat.options[0]?.key);
  });

  it("merges one organiser's exception with another's wording, and asks if both change the same audience", () => {
    const leaving = (label: string): QuestionDraft => ({ ...seat, audience: { ...seat.audience, except: ['7', label] } });
    const sides = (mine: Partial<Draft>, theirs: Partial<Draft>) => ({
      known: full,
      before: full,
      mine: { ...full, ...mine },
      theirs: { ...full, ...theirs },
    });
    const apart = sides(
      { questions: full.questions.with(2, { ...motion, text: 'New' }) },
      { questions: full.questions.with(1, leaving('8')), paper: null },
    );
    expect(toApi(merge(apart, 'mine'))).toMatchObject({
      paper: undefined,
      contests: [{}, { audience: { except: ['7', '8'] } }, { text: 'New' }],
    });
    expect(
      changedByBoth(
        sides({ questions: full.questions.with(1, leaving('9')) }, { questions: full.questions.with(1, leaving('8')) }),
      ),
    ).toEqual(['questions']);
  });
});

describe('an audience', () => {
  it.each<[Partial<Audience>, string[]]>([
    [{ size: 'small', voters: 4 }, []],
    [{ size: 'too-small', voters: 2 }, ['smallAudience']],
    [{ size: 'too-small', voters: 0 }, ['emptyAudience']],
    [{ size: 'fine', problem: 'gone' }, ['staleAudience']],
  ])('prevents publication if it can have no result: %j', (counted, codes) => {
    const audiences = [{ contest: 0, ...counted } as Audience];
    expect(publishIssues(draft(seat), NOW, { onRoll: 20, waiting: false, audiences }).map(({ code }) => code)).toEqual(codes);
  });

  it('forgets a name that the gateway made, so that the name follows the groups', () => {
    const nameOf = (name: string) =>
      draftFrom(stored(draft({ ...seat, audience: { ...seat.audience, name } })), 'UTC').questions[0]?.audience.name;
    expect(['Section: Youth, with exceptions', 'Section: Youth, with exceptions (2)', 'Juniors'].map(nameOf)).toEqual([
      '',
      '',
      'Juniors',
    ]);
  });

  it('shares its name only with the same voters', () => {
    const other = { ...copyOf(seat), audience: { ...seat.audience, except: [] } };
    expect(draftIssues(draft(seat, copyOf(seat), other), NOW)).toMatchObject([
      { code: 'sameAudience', step: 'voters', field: 'contests[2].audience.name' },
    ]);
  });

  it('still shows a group that has left the member list', () => {
    const columns = [{ name: 'Section', groups: [{ value: 'Adults', members: 5 }] }];
    expect(withGone(columns, [YOUTH])).toEqual([
      {
        name: 'Section',
        groups: [
          { value: 'Adults', members: 5 },
          { value: 'Youth', members: 0 },
        ],
      },
    ]);
  });

  it('may rank in secret on a weighted roll, if it is counted by head', () => {
    const issues = (isByHead: boolean) =>
      publishIssues({ ...draft(question({ method: 'borda', isByHead })), secrecy: 'secret' }, NOW, {
        onRoll: 20,
        isWeighted: true,
        waiting: false,
      });
    expect([issues(true), issues(false)]).toMatchObject([[], [{ code: 'secretWeights' }]]);
  });
});

describe('a text that is too long', () => {
  it('is named with its limit and its field', () => {
    const long = question({
      title: 'x'.repeat(301),
      text: 'ä'.repeat(10_001),
      options: [option(''), option('Ada', { description: 'x'.repeat(4_001) })],
    });
    expect(draftIssues(draft(question({ text: 'x'.repeat(20_000) }), long), NOW)).toMatchObject([
      { code: 'longQuestion', field: 'contests[1].title', value: 300 },
      { code: 'longText', field: 'contests[1].text', value: 20_000 },
      { code: 'longNote', field: 'contests[1].options[0].description', value: 4_000, item: 2 },
    ]);
  });

  it('leads to the nearest field, even a folded one', () => {
    document.body.innerHTML = '<input id="title"><details><div id="contests[1].attachments"><button></button></div></details>';
    onTestFinished(() => document.body.replaceChildren());
    focusField('contests[1].attachments[0].name');
    expect([document.activeElement?.tagName, document.querySelector('details')?.open]).toEqual(['BUTTON', true]);
  });
});
