import { describe, expect, it } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { draftIssues } from './checklist';
import { asKind, contestOf, draftFrom, draftFromTemplate, newDraft, newOption, newQuestion, toApi, withReopen } from './draft';
import { kindOf } from './kinds';
import { KINDS, type QuestionDraft } from './model';
import { optionsIn } from './steps/OptionsEditor';

const ANSWERS = ['Yes', 'No'];
const NOW = Date.parse('2030-01-01T12:00:00Z');
const options = (...names: string[]) => names.map((name) => ({ ...newOption(), name }));
const namesOf = (question: QuestionDraft): string[] => question.options.map(({ name }) => name);

describe('what is voted on', () => {
  it.each(KINDS)('%s is known again once it is saved, and can be saved', (kind) => {
    const names = kind === 'motion' ? ANSWERS : kind === 'date' ? ['2 May', '9 May'] : ['Ada', 'Bob', 'Eve'];
    const question = { ...asKind({ ...newQuestion(), title: 'What?' }, kind, ANSWERS), options: options(...names) };
    expect(kindOf(contestOf(question))).toBe(kind);
    expect(draftIssues({ ...newDraft('UTC', NOW), title: 'One', questions: [question] }, NOW)).toEqual([]);
  });

  it('does not hide rules that a kind has not', () => {
    const board = { ...newQuestion(), options: options('Ada', 'Bob', 'Eve') };
    expect(kindOf(contestOf({ ...board, max: 2 }))).toBeNull();
    expect(kindOf(contestOf({ ...board, method: 'approval' }))).toBeNull();
    expect(kindOf(contestOf({ ...board, method: 'dhondt' }))).toBeNull();
  });

  it('has a voter mark one for each seat, unless another limit was stored', () => {
    const board = { ...asKind(newQuestion(), 'seats', ANSWERS), seats: 3, options: options('Ada', 'Bob', 'Eve', 'Ivo') };
    for (const [max, expected] of [[null, 3], [1, 1], [4, 4]] as const) {
      const stored = { title: '', description: '', contests: [contestOf({ ...board, max })], start_date: '2031-01-01T08:00:00Z', end_date: '2031-01-02T08:00:00Z' } as unknown as Election;
      const { questions } = draftFrom(stored, 'UTC');
      expect(questions.map((one) => [one.kind, one.max, contestOf(one).max])).toEqual([['seats', max, expected]]);
    }
  });

  it('fills in the answers of a motion, and never takes away what was typed', () => {
    const motion = asKind(newQuestion(), 'motion', ANSWERS);
    expect(namesOf(motion)).toEqual(ANSWERS);
    expect(namesOf(asKind(motion, 'post', ANSWERS))).toEqual(['', '']);
    const people = { ...newQuestion(), options: options('Ada', '') };
    expect(namesOf(asKind(people, 'motion', ANSWERS))).toEqual(['Ada', '']);
  });
});

describe('another kind', () => {
  const post: QuestionDraft = { ...newQuestion(), options: options('Ada', 'Bob') };

  it.each(['motion', 'formalMotion', 'seats', 'date'] as const)('keeps the majority that was chosen: %s', (kind) => {
    expect(contestOf(asKind({ ...post, majority: 'two-thirds' }, kind, ANSWERS)).majority).toBe('two-thirds');
  });

  it('keeps the rule for ties that was chosen, unless a motion cannot have it', () => {
    expect(contestOf(asKind({ ...post, ties: 'fail' }, 'seats', ANSWERS)).ties).toBe('fail');
    expect(contestOf(asKind({ ...post, ties: 'listed' }, 'seats', ANSWERS)).tie_order).toEqual(['Ada', 'Bob']);
    for (const chosen of [{ ties: 'listed' }, { rules: { ties: ['listed'] } }] satisfies Partial<QuestionDraft>[]) {
      const { ties, tie_order, rules } = contestOf(asKind({ ...post, ...chosen }, 'formalMotion', ANSWERS));
      expect([ties, tie_order, rules]).toEqual(['fail', undefined, undefined]);
    }
    expect(asKind({ ...post, rules: { ties: ['person'] } }, 'formalMotion', ANSWERS).rules.ties).toEqual(['person']);
  });

  it('does not keep what only the earlier kind had set', () => {
    expect(asKind(asKind(post, 'motion', ANSWERS), 'post', ANSWERS)).toMatchObject({ majority: 'most-votes', ties: null });
    expect(asKind({ ...post, ties: 'fail', isPoll: true }, 'seats', ANSWERS).ties).toBeNull();
  });

  it('leaves the rules for electing people out of a motion', () => {
    const empty = newQuestion();
    const ruled = { ...empty, options: withReopen(empty.options, 'Re-open'), rules: { substitutes: 1, one_office: true } };
    const motion = asKind(ruled, 'motion', ANSWERS);
    expect([namesOf(motion), contestOf(motion).reopen, contestOf(motion).rules]).toEqual([ANSWERS, undefined, undefined]);
  });
});

describe('a template', () => {
  const election = (start: string, end: string): Election => {
    const contest = contestOf({ ...newQuestion(), title: 'Who?', options: [...options('Ada', 'Bob'), { ...newOption(), name: 'Eve', withdrawn: true }] });
    return { title: 'Board', description: '', contests: [contest], start_date: start, end_date: end, timing: 'officer', results: 'voters', revote: 'last-counts' } as unknown as Election;
  };

  it('brings the questions and rules, but neither past dates nor who has withdrawn', () => {
    const past = election('2029-01-01T08:00:00Z', '2029-01-08T08:00:00Z');
    const draft = draftFromTemplate(past, 'UTC', NOW);
    expect(draft).toMatchObject({ title: 'Board', timing: 'officer', results: 'voters', revote: 'last-counts' });
    expect(draft.questions.map(namesOf)).toEqual([['Ada', 'Bob']]);
    expect(toApi(draft)).toMatchObject({ start_date: '', end_date: '' });
    expect(draftFromTemplate({ ...past, timing: 'fixed' }, 'UTC', NOW).opens).toEqual(newDraft('UTC', NOW).opens);
    expect(draftIssues(draft, NOW)).toEqual([]);
  });

  it('keeps dates that are still to come', () => {
    const draft = draftFromTemplate(election('2030-02-01T08:00:00Z', '2030-02-08T08:00:00Z'), 'UTC', NOW);
    expect([draft.opens.exact, draft.closes.exact]).toEqual(['2030-02-01T08:00:00Z', '2030-02-08T08:00:00Z']);
  });
});

describe('pasted lines', () => {
  it('are options, with further cells as their notes', () => {
    expect(optionsIn('- Ada\tPhysics\t2nd year\r\n\r\n 12. May \n')).toEqual([
      { name: 'Ada', description: 'Physics 2nd year' },
      { name: '12. May', description: '' },
    ]);
  });
});
