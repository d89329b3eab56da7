/** A question's rules as a rules file, which also states the method and the seats. */
import type { Contest, Method } from 'voting-sdk/api/types';
import { isPartyList } from 'voting-sdk/ballot/form';
import type { Bylaws, Labelled } from 'voting-sdk/bylaws/types';
import { contestOf, isWritten, newOption, optionsOf } from '../draft';
import { kindOf, marksEachSeat } from '../kinds';
import { supportedRules } from '../methods';
import type { OptionDraft, QuestionDraft } from '../model';
import { favouringFirst } from './controls';
import { countedBy } from './counting';
import { adopted, documentOf, listLabel } from './document';

export interface RulesFile extends Omit<Bylaws, 'method'> {
  name?: string;
  method?: string;
  seats?: number;
  marks?: number;
  points?: number;
  unranked?: string;
  by_head?: boolean;
  motion?: boolean;
}

/** The fields of a question that a file decides. */
export type Decided = Partial<Pick<Contest, 'method' | 'seats' | 'max' | 'max_score' | 'unranked' | 'by_head' | 'motion'>>;

/** A changed question, and the candidates whose labels were left out because they are not on its ballot. */
export interface Applied {
  question: QuestionDraft;
  strangers: string[];
}

export function fileOf(question: QuestionDraft): RulesFile {
  const { method, seats, max_score: points, unranked, by_head, motion } = contestOf(question);
  // Unless they are stated, the marks follow the method and the next election's candidates.
  const isOnePerson = method === 'plurality' && question.rules.ballot === 'people';
  const marks = question.max ?? (marksEachSeat(question) ? seats : isOnePerson ? 1 : undefined);
  return {
    ...documentOf(question, optionsOf(question)),
    method: countedBy(question),
    seats,
    marks: isPartyList(method) ? undefined : marks,
    points: points || undefined,
    unranked,
    by_head,
    motion,
  };
}

/** Returns the options, or those that the rows name if none has been entered yet. */
function optionsFor({ options, isNominated }: QuestionDraft, method: Method, rules: Bylaws): OptionDraft[] {
  if (isNominated || options.some(isWritten)) return options;
  const label = isPartyList(method) && rules.lists ? listLabel(rules) : 'name';
  const names = [...new Set(rules.candidates?.flatMap((row) => row[label] ?? []))];
  return names.length > 0 ? names.map((name) => ({ ...newOption(), name })) : options;
}

/** Replaces the rules and everybody's labels. */
function withDocument(question: QuestionDraft, document: Bylaws): Applied {
  const { method } = question;
  // Rows that name a list are its people, even if nothing else is said about lists.
  const isOnLists = isPartyList(method) && document.candidates?.some((row) => listLabel(document) in row);
  const whole = isOnLists ? { ...document, lists: document.lists ?? {} } : document;
  const { strangers, ...changes } = adopted(whole, method, optionsFor(question, method, whole));
  return { question: { ...question, ...changes }, strangers };
}

export const withLabels = (question: QuestionDraft, candidates: Labelled[]): Applied =>
  withDocument(question, { ...documentOf(question, optionsOf(question)), candidates });

/** A file that names a method states the whole ballot, so the preset and its numbers give way. */
function withDecided(question: QuestionDraft, { method, seats, max, max_score, unranked, by_head }: Decided): QuestionDraft {
  const staysMotion = question.kind === 'formalMotion' && method === question.method;
  return {
    ...question,
    ...(method && !staysMotion && { kind: null, method, min: method === question.method ? question.min : null, max: null }),
    ...(max && { max }),
    seats: seats ?? question.seats,
    maxScore: max_score || question.maxScore,
    settings: unranked ? { ...question.settings, unranked } : question.settings,
    isByHead: by_head || question.isByHead,
  };
}

/** Finds the preset that describes the question now, without changing how many a voter may mark. */
function withKind(question: QuestionDraft, before: QuestionDraft): QuestionDraft {
  const [now, then] = [kindOf(contestOf(question)), kindOf(contestOf(before))];
  const isAlike = now === then && countedBy(question) === countedBy(before) && question.rules.ballot === before.rules.ballot;
  const next = { ...question, kind: isAlike ? before.kind : now };
  if (!marksEachSeat(next)) return next;
  const max = question.max ?? (marksEachSeat(question) ? question.seats : 1);
  return { ...next, max: max === next.seats ? null : max };
}

/** Gives a question the rules of a file. The candidates keep their labels, unless the file has some. */
export function withFile(before: QuestionDraft, file: RulesFile, decided: Decided): Applied {
  const { name, method, seats, marks, points, unranked, by_head, motion, ...rules } = file;
  const base = withDecided(before, decided);
  const document = { ...rules, method: method === base.method ? undefined : method } as Bylaws;
  const { question, strangers } = withDocument(base, document);
  const relabelled = (option: OptionDraft, place: number): OptionDraft => ({ ...base.options[place], ...option });
  const options = document.candidates?.length ? question.options : question.options.map(relabelled);
  return { question: withKind({ ...question, options, ...favouringFirst(before, question) }, before), strangers };
}

/** The settings of a file that a question keeps only if they suit its method and ballot. */
const DEPENDENT = ['ballot', 'conditions', 'marks', 'points', 'stv_limits', 'ties', 'total_points', 'unranked'] as const;

const sizeOf = (setting: unknown): number => (Array.isArray(setting) ? setting.length : Number(Boolean(setting)));

/** Returns the settings of a file that the question has not taken over in full. */
export function settingsLeftOut(file: RulesFile, question: QuestionDraft): string[] {
  // A question for lists may keep marks, although its own file states none.
  const kept = { ...fileOf(question), marks: supportedRules(question.method, question.rules).limits };
  return DEPENDENT.filter((name) => sizeOf(kept[name]) < sizeOf(file[name]));
}

/** Removes the rules, the labels and the groups. */
export const withoutRules = (question: QuestionDraft): QuestionDraft => ({ ...withDocument(question, {}).question, groups: [] });
