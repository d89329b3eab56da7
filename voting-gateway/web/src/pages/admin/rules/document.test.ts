import { describe, expect, it } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import type { Bylaws, Labelled } from 'voting-sdk/bylaws/types';
import { hasSameAudiences, type StoredElection } from '../audience';
import { draftIssues } from '../checklist';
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
  replacing,
  requestOf,
  toApi,
} from '../draft';
import { changedByBoth, merge } from '../merge';
import type { Draft, QuestionDraft } from '../model';
import { stepOfField } from '../refusal';
import { ballotExcesses } from '../sealable';
import { asTemplate, withTemplate } from '../template';
import { withLastStep } from './controls';
import { labelNames } from './document';
import { type Decided, fileOf, type RulesFile, withFile, withLabels, withoutRules } from './file';

const NOW = Date.parse('2030-01-01T00:00:00Z');
const options = (...names: string[]) => names.map((name) => ({ ...newOption(), name }));
const board = (changes: Partial<QuestionDraft> = {}): QuestionDraft => ({
  ...asKind(newQuestion(), 'seats', []),
  title: 'Board',
  options: options('Ada', 'Bob', 'Cyd'),
  ...changes,
});
const draftOf = (question: QuestionDraft, changes: Partial<Draft> = {}): Draft => ({
  ...newDraft('UTC', NOW),
  title: 'Election',
  secrecy: 'open',
  questions: [question],
  ...changes,
});
const loaded = (file: RulesFile, decided: Decided = {}, question = board()): QuestionDraft =>
  withFile(question, file, decided).question;
const sent = (question: QuestionDraft) => requestOf(question).rules as Bylaws | undefined;
const storedAs = (draft: Draft, more: Partial<StoredElection> = {}): StoredElection =>
  ({ ...toApi(draft), contests: draft.questions.map(contestOf), ...more }) as unknown as StoredElection;
const renaming = (question: QuestionDraft, place: number, name: string): QuestionDraft => ({
  ...question,
  options: question.options.map((option, at) => (at === place ? { ...option, name } : option)),
});

const [ADA, BOB] = [
  { name: 'Ada', employer: 'Acme' },
  { name: 'Bob', employer: 'Bolt' },
];
const CAP: Bylaws = { limits: [{ label: 'employer', at_most: 1 }], candidates: [ADA, BOB] };
const PEOPLE: Labelled[] = [
  { name: 'Ada', list: 'Red' },
  { name: 'Bob', list: 'Red', gender: 'm' },
  { name: 'Cyd', list: 'Blue' },
];
const YOUTH = { name: 'Youth', groups: [{ column: 'Section', value: 'Youth' }], except: [] };
const AMONG_YOUTH: Bylaws = { conditions: [{ measure: 'turnout', needs: 'at least 1/3', among: 'Youth' }] };

it('says nothing of rules, groups or striking unless they are used', () => {
  const blankLimit = board({ rules: { limits: [{ label: ' ' }], one_office: false } });
  expect(JSON.stringify(toApi(draftOf(blankLimit)))).not.toMatch(/rules|groups|striking/);
});

describe('labels', () => {
  it('follow a candidate who is renamed, moved, copied or removed', () => {
    const question = loaded(CAP);
    expect(sent(question)).toEqual(CAP);
    expect(sent(copyOf(renaming(question, 0, 'Eve')))?.candidates).toEqual([{ ...ADA, name: 'Eve' }, BOB]);
    expect(sent({ ...question, options: moved(question.options, 0, 2) })?.candidates).toEqual([BOB, ADA]);
    expect(sent({ ...question, options: question.options.slice(1) })?.candidates).toEqual([BOB]);
  });

  it('are matched in spite of capitals and spaces, and strangers are named', () => {
    const { question, strangers } = withLabels(loaded(CAP), [
      { ...BOB, name: ' cyd' },
      { ...ADA, name: 'Zoe' },
    ]);
    expect([sent(question), strangers]).toEqual([{ ...CAP, candidates: [{ ...BOB, name: 'Cyd' }] }, ['Zoe']]);
  });

  it('stay when rules without candidates are loaded, and stay in sight', () => {
    const question = loaded({ substitutes: 1 }, {}, loaded(CAP));
    expect([sent(question), labelNames(question)]).toEqual([{ substitutes: 1, candidates: [ADA, BOB] }, ['employer']]);
    expect(sent(withoutRules(question))).toBeUndefined();
  });

  it('fill an empty ballot', () => {
    expect(loaded(CAP, {}, newQuestion()).options.map(({ name }) => name)).toEqual(['Ada', 'Bob']);
  });
});

it('rules go on meaning the option that they named', () => {
  const question = loaded({
    default_option: 'Cyd',
    conditions: [{ measure: 'votes', needs: '5', except: ['Cyd', 'employer=Acme'] }],
  });
  expect(sent(renaming(renaming(question, 2, 'Nobody'), 0, 'Cyd'))).toMatchObject({
    default_option: 'Nobody',
    conditions: [{ except: ['Nobody', 'employer=Acme'] }],
  });
});

describe('lists', () => {
  const lists = loaded(
    { method: 'largest-remainder', candidates: PEOPLE },
    { method: 'dhondt' },
    board({ options: options('Red', 'Blue') }),
  );

  it('keep their people in order when they are renamed or removed', () => {
    expect(sent(lists)).toEqual({ method: 'largest-remainder', lists: {}, candidates: PEOPLE });
    expect(sent(renaming(lists, 1, 'Green'))?.candidates?.at(-1)).toEqual({ name: 'Cyd', list: 'Green' });
    expect(sent({ ...lists, options: lists.options.slice(0, 1) })?.candidates).toEqual(PEOPLE.slice(0, 2));
  });

  it('leave nothing behind for another method', () => {
    expect(sent(asMethod(lists, 'borda'))).toBeUndefined();
    expect(sent(asMethod(lists, 'sainte-lague'))).toEqual({ lists: {}, candidates: PEOPLE });
  });

  it('keep an order that differs from the ballot’s, where voters mark people', () => {
    const rules: Bylaws = { ballot: 'people', method: 'dhondt', lists: {}, candidates: [...PEOPLE].reverse() };
    const question = loaded(rules, { method: 'approval' }, board({ majority: 'simple' }));
    expect(requestOf(question)).toMatchObject({ method: 'approval', majority: 'most-votes', rules });
    expect(requestOf(asMethod(question, 'sainte-lague'))).toMatchObject({
      method: 'approval',
      rules: { ...rules, method: 'sainte-lague' },
    });
    expect(requestOf(asKind(question, 'lists', [])).method).toBe('sainte-lague');
  });
});

describe('a file', () => {
  it('decides the method and the seats', () => {
    const question = loaded({ name: 'Council', method: 'ers97', seats: 3 }, { method: 'wigm-stv', seats: 3 });
    expect([question.kind, requestOf(question)]).toMatchObject([null, { method: 'wigm-stv', seats: 3, max: 3 }]);
    expect(sent(question)).toEqual({ method: 'ers97' });
    expect(fileOf(question)).toEqual({ method: 'ers97', seats: 3 });
  });

  it.each([null, 1])('gives back the marks that it was saved with: %s', (max) => {
    const file = fileOf(board({ max }));
    const question = loaded(file, { method: 'plurality', seats: file.seats, max: file.marks }, newQuestion());
    expect([question.kind, question.seats, question.max]).toEqual(['seats', 2, max]);
  });

  it('takes the highest score from the gateway’s reading', () => {
    const scores = [{ max_score: 9 }, { max_score: 3 }].map(
      (more) => loaded({ total_points: 9 }, { method: 'score', ...more }).maxScore,
    );
    expect(scores).toEqual([9, 3]);
  });

  it('means one mark if it names plurality and no marks', () => {
    expect(requestOf(loaded({ method: 'plurality', seats: 2 }, { method: 'plurality', seats: 2 })).max).toBe(1);
  });
});

it('steps for ties replace the question’s own rule, and keep the earlier stages of ERS97', () => {
  const question = asMethod(board({ ties: 'listed' }), 'ers97');
  const request = requestOf({ ...question, rules: { ...question.rules, ...withLastStep(question, 'person') } });
  expect([request.ties, request.tie_order, request.rules]).toEqual([
    'lot',
    undefined,
    { method: 'ers97', ties: ['first-stages', 'person'] },
  ]);
});

describe('a stored election', () => {
  const draft = draftOf({ ...loaded({ ...CAP, ...AMONG_YOUTH }), groups: [YOUTH] }, { striking: true });
  const ruleGroups = [{ ...YOUTH, contest: 0, voters: 9, weight: 9, size: 'small' as const }];
  const stored = storedAs(draft, { ruleGroups });

  it('is saved and copied with its rules, groups and striking', () => {
    for (const again of [draftFrom(stored, 'UTC'), draftFromTemplate(asTemplate(stored), 'UTC', NOW)]) {
      expect(toApi(again)).toMatchObject({ striking: true, contests: [{ rules: { ...CAP, ...AMONG_YOUTH }, groups: [YOUTH] }] });
    }
  });

  it('is copied with the groups of its template, wherever their question has moved', () => {
    const [named] = stored.contests;
    const contests = [
      { ...named, title: 'Vacant post', rules: undefined, groups: [] },
      { ...named, groups: [{ name: YOUTH.name }] },
    ];
    const template = { title: 'Next', description: '', contests, audiences: [YOUTH], differences: [] };
    const copy = withTemplate(stored, template as unknown as Parameters<typeof withTemplate>[1]);
    expect(toApi(draftFromTemplate(asTemplate(copy), 'UTC', NOW)).contests[1]).toMatchObject({ groups: [YOUTH] });
  });

  it('is told in so many words that its rules and striking are gone', () => {
    const plain = toApi(draftOf(board()));
    expect(replacing(stored, plain)).toMatchObject({ striking: false, contests: [{ rules: {} }] });
    expect(replacing(storedAs(draftOf(board())) as Election, plain)).toEqual(plain);
  });

  it('shows that somebody else has changed a group', () => {
    expect(hasSameAudiences(stored, stored)).toBe(true);
    expect(hasSameAudiences(stored, { ...stored, ruleGroups: ruleGroups.map((group) => ({ ...group, except: ['7'] })) })).toBe(
      false,
    );
  });
});

it('merges striking, and sees a conflict between two changes of the rules', () => {
  const known = draftOf(board());
  const sides = (mine: Draft, theirs: Draft) => ({ known, before: known, mine, theirs });
  const merged = merge(sides(draftOf(loaded(CAP)), { ...known, striking: true }), 'mine');
  expect(toApi(merged)).toMatchObject({ striking: true, contests: [{ rules: CAP }] });
  expect(changedByBoth(sides(draftOf(loaded(CAP)), draftOf(loaded({ substitutes: 1 }))))).toEqual(['questions']);
});

it('asks for each group, refuses striking with proxies, and allows more seats than candidates', () => {
  const issuesOf = (draft: Draft) => draftIssues(draft, NOW).map(({ code, field }) => [code, field]);
  expect(issuesOf(draftOf(loaded(AMONG_YOUTH)))).toEqual([['ruleGroup', 'contests[0].groups[0]']]);
  expect(issuesOf(draftOf(board(), { striking: true, proxies: { most_held: 1 } }))).toEqual([['strikingProxies', 'striking']]);
  expect(issuesOf(draftOf(board({ seats: 5 })))).toEqual([]);
  expect(['contests[1].rules.limits[0]', 'contests[1].groups', 'striking'].map(stepOfField)).toEqual([
    'questions',
    'questions',
    'rules',
  ]);
});

it('knows that yes and no make a secret ballot larger, and that a total of points makes it smaller', () => {
  const many = (count: number) => options(...Array.from({ length: count }, (_, place) => `Candidate ${place}`));
  const fits = (question: Partial<QuestionDraft>): boolean =>
    ballotExcesses([contestOf(board({ kind: null, ...question }))]).length === 0;
  // 88 bytes of frame, 6 + 324 + 4 for the question, and 648 + 128 + 256 for each candidate's cells, limit and bound.
  expect([53, 54].map((count) => fits({ method: 'approval', options: many(count), rules: { ballot: 'yes-no' } }))).toEqual([
    true,
    false,
  ]);
  expect([{}, { total_points: 5 }].map((rules) => fits({ method: 'score', options: many(50), rules }))).toEqual([false, true]);
});
