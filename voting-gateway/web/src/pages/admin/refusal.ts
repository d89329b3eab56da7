/** Maps the gateway's refusals to wizard steps and fields. */
import type { Problem } from 'voting-sdk/api/problem';
import type { Issue, Step } from './checklist';

const STEP_OF: ReadonlyMap<string, Step> = new Map([
  ['too_late', 'dates'],
  ['empty_roll', 'voters'],
  ['roll_below_min_ballots', 'voters'],
  ['sealed_weight', 'voters'],
  ['authorities_outdated', 'rules'],
  ['mix_roll', 'voters'],
  ['mix_weight', 'voters'],
  ['roll_not_weighed', 'voters'],
  ['secrecy_unsaid', 'rules'],
  ['no_partner', 'rules'],
  ['trustees_awaited', 'rules'],
  ['audience_too_small', 'voters'],
  ['unknown_group', 'voters'],
  ['exception_not_on_roll', 'voters'],
]);

/** The steps of fields, by the start of their paths. The first match counts. */
const STEP_OF_FIELD: readonly [RegExp, Step][] = [
  [/^contests\[\d+\]\.(audience|by_head)/, 'voters'],
  [/^contests/, 'questions'],
  [/^(title|description)$/, 'basics'],
  [/^languages/, 'check'],
  [/^(start|end)_date$/, 'dates'],
  [/^(sealing|secrecy|partner|short_ceremony|key_of|paper|proxies|striking)/, 'rules'],
];

export const stepOfField = (field: string): Step | null => STEP_OF_FIELD.find(([start]) => start.test(field))?.[1] ?? null;

/** Returns the step where a refusal can be fixed, or null. */
export function stepOf({ code, field }: Pick<Problem, 'code'> & { field?: string }): Step | null {
  if (field !== undefined) return stepOfField(field);
  return STEP_OF.get(code) ?? null;
}

/** The parts of a field's path that people need in order to find it. */
export interface FieldPlace {
  /** The question's number, from 1. */
  question: number | null;
  /** The rest of the path without indices, such as `options_name`. */
  name: string;
  /** The number of the option, document or trustee, from 1. */
  item: number;
  /** Whether its limit is in bytes. */
  isText: boolean;
}

export function placeOf(field: string): FieldPlace {
  const [, contest, rest = field] = /^contests\[(\d+)\]\.(.+)/.exec(field) ?? [];
  return {
    question: contest === undefined ? null : Number(contest) + 1,
    name: rest.replace(/\[\d+\]/g, '').replace(/\./g, '_'),
    item: Number(/\[(\d+)\]/.exec(rest)?.[1] ?? 0) + 1,
    isText: /(title|description|text|name)$/.test(rest),
  };
}

/** Returns the address of a field in the editor. */
export const editorAddress = (id: string, field: string): string =>
  `/app/admin/${id}/edit?step=${stepOfField(field) ?? 'check'}&field=${encodeURIComponent(field)}`;

/** Adds the gateway's refusal to the issues. It names only its first, so it would just repeat one of those that the page has found. */
export function withRefusal(issues: Issue[], refusal: Issue['refusal']): Issue[] {
  if (issues.length > 0 || refusal === undefined) return issues;
  const { field } = refusal;
  const question = field === undefined ? undefined : (placeOf(field).question ?? undefined);
  return [{ step: stepOf(refusal) ?? 'check', code: 'refused', question, field, refusal }];
}
