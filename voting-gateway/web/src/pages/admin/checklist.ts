/** Validates a draft for saving and for publication. */
import { MAX_DENOMINATOR, MAX_DESCRIPTION_BYTES, MAX_TEXT_BYTES, MAX_TITLE_BYTES } from 'voting-sdk/api/limits';
import type { Schemas } from 'voting-sdk/api/types';
import { usesScores } from 'voting-sdk/ballot/form';
import { distinctPart } from 'voting-sdk/ballot/text';
import { type Audience, isRestricted, isSameRule } from './audience';
import { contestOf, optionsOf, placesOf } from './draft';
import { contestField } from './fieldPath';
import { isWhole } from './isWhole';
import { asShown } from './kinds';
import { fillsSeats, requiredOf } from './majority';
import { MAX_SEATS, maxOptions, supportedRules } from './methods';
import type { Draft, QuestionDraft } from './model';
import { utcOf } from './moment';
import { type Noun, nounOf } from './nouns';
import { hasPeople } from './rules/document';
import { groupsOf } from './rules/groups';
import { ballotExcesses, rollExcesses, type RollFacts, type SecrecyLimit } from './sealable';
import { awaitedOf, minBallotsOf, trusteeIssues, type TrusteeIssue } from './trustees';

export const STEPS = ['basics', 'questions', 'dates', 'voters', 'rules', 'check'] as const;
export type Step = (typeof STEPS)[number];

export type IssueCode =
  | 'title'
  | 'titleLong'
  | 'descriptionLong'
  | 'noQuestion'
  | 'questionTitle'
  | 'motionTitle'
  | 'noOption'
  | 'nominations'
  | 'manyOptions'
  | 'sameOption'
  | 'optionName'
  | 'longQuestion'
  | 'longMotion'
  | 'longText'
  | 'longName'
  | 'longNote'
  | 'longAttachment'
  | 'longAudience'
  | 'sameAudience'
  | 'ruleGroup'
  | 'strikingProxies'
  | 'fraction'
  | 'limits'
  | 'seats'
  | 'score'
  | 'quorum'
  | 'majorityScores'
  | 'majoritySeats'
  | 'opens'
  | 'closes'
  | 'order'
  | 'past'
  | SecrecyLimit
  | 'minBallots'
  | 'awaitedTrustees'
  | TrusteeIssue
  | 'noVoters'
  | 'fewVoters'
  | 'fewForPartner'
  | 'staleAudience'
  | 'emptyAudience'
  | 'smallAudience'
  | 'listWaits'
  | 'refused';

export interface Issue {
  step: Step;
  code: IssueCode;
  /** The question's number, from 1. */
  question?: number;
  /** The number of the option or document, from 1. */
  item?: number;
  /** The id of the field to correct. */
  field?: string;
  value?: string | number;
  /** What the question's options are called. */
  noun?: Noun;
  /** What the gateway said, if the code is `refused`. */
  refusal?: Schemas['AnnouncementRefusal'];
}

/** An issue whose field is named within its question. */
type FieldIssue = Pick<Issue, 'code' | 'item' | 'value'> & { field: string };

const bytes = (text: string): number => new TextEncoder().encode(text.trim()).length;

/** Returns the texts of a question that are too long. */
function textIssues(draft: QuestionDraft): FieldIssue[] {
  const check = (text: string, limit: number, issue: FieldIssue): FieldIssue[] => (bytes(text) > limit ? [{ ...issue, value: limit }] : []);
  const ofOptions = optionsOf(draft).flatMap((option, place) => {
    // The editor numbers empty rows too.
    const item = draft.options.indexOf(option) + 1;
    return [
      ...check(option.name, MAX_TITLE_BYTES, { code: 'longName', field: `options[${place}].name`, item }),
      ...check(option.description, MAX_DESCRIPTION_BYTES, { code: 'longNote', field: `options[${place}].description`, item }),
    ];
  });
  return [
    ...check(draft.title, MAX_TITLE_BYTES, { code: draft.kind === 'formalMotion' ? 'longMotion' : 'longQuestion', field: 'title' }),
    ...check(draft.text, MAX_TEXT_BYTES, { code: 'longText', field: 'text' }),
    ...ofOptions,
    ...draft.attachments.flatMap(({ name }, place) => check(name, MAX_TITLE_BYTES, { code: 'longAttachment', field: `attachments[${place}].name`, item: place + 1 })),
  ];
}

function contestIssues(draft: QuestionDraft): FieldIssue[] {
  const found: FieldIssue[] = [];
  const add = (code: IssueCode, field: string, value?: string | number): void => void found.push({ code, field, value });
  const contest = contestOf(draft);
  const names = contest.options.map(({ name }) => name);
  const candidates = optionsOf(draft).filter(({ isReopen }) => !isReopen);
  if (contest.title === '') add(contest.motion ? 'motionTitle' : 'questionTitle', 'title');
  if (candidates.length === 0 && !draft.isNominated) add('noOption', 'options');
  if (names.length > maxOptions(contest.method)) add('manyOptions', 'options', maxOptions(contest.method));
  const distinct = names.map(distinctPart);
  const twice = distinct.findIndex((name, place) => distinct.indexOf(name) < place);
  if (twice >= 0) add('sameOption', `options[${twice}].name`, names[twice]);
  // Saving drops an option without a name, and would take these along.
  const nameless = draft.options.findIndex(({ name, photo, statement, isReopen, people }) => name.trim() === '' && (isReopen || (hasPeople(draft) && people?.length) || photo !== null || statement !== null));
  if (nameless >= 0 && !contest.motion) found.push({ code: 'optionName', field: 'options', item: nameless + 1 });
  found.push(...textIssues(draft));
  if (candidates.length === 0 && !draft.isNominated) return found;
  const places = placesOf(draft);
  const most = draft.max === null && contest.max === 0 ? places : contest.max;
  if (!isWhole(contest.min, 1, most) || !isWhole(most, 1, places)) add('limits', 'max', places);
  if (!isWhole(contest.seats, 1, MAX_SEATS)) add('seats', 'seats', MAX_SEATS);
  if (usesScores(contest.method) && !isWhole(contest.max_score, 1, 100)) add('score', 'max_score');
  if (!isWhole(contest.thresholds.quorum_percent, 0, 100)) add('quorum', 'quorum_percent');
  if (!supportedRules(contest.method, draft.rules).thresholds) return found;
  const required = requiredOf(draft);
  if (required === null && draft.majority === 'other') add('fraction', 'required_majority.numerator', MAX_DENOMINATOR);
  if (required === null || found.length > 0) return found;
  // Scores do not express approval, so they cannot give a majority of all who may vote.
  if (usesScores(contest.method) && (required.base === 'entitled' || required.base === 'present')) add('majorityScores', 'majority');
  else if (!fillsSeats(required, Math.min(contest.seats, places), most)) add('majoritySeats', 'majority');
  return found;
}

function audienceNameIssues({ audience }: QuestionDraft, earlier: readonly QuestionDraft[]): FieldIssue[] {
  const [name, field] = [audience.name.trim(), 'audience.name'];
  if (name === '' || !isRestricted(audience)) return [];
  if (bytes(name) > MAX_TITLE_BYTES) return [{ code: 'longAudience', field, value: MAX_TITLE_BYTES }];
  const isTaken = earlier.some(({ audience: other }) => isRestricted(other) && other.name.trim() === name && !isSameRule(other, audience));
  return isTaken ? [{ code: 'sameAudience', field, value: name }] : [];
}

const groupIssues = (draft: QuestionDraft): FieldIssue[] =>
  groupsOf(draft).flatMap((group, place) => (isRestricted(group) ? [] : [{ code: 'ruleGroup', field: `groups[${place}]`, value: group.name }]));

function questionIssues(draft: QuestionDraft, place: number, all: readonly QuestionDraft[]): Issue[] {
  const at = (step: Step, issue: FieldIssue): Issue => ({ ...issue, step, question: place + 1, field: contestField(place, issue.field) });
  return [
    ...[...contestIssues(draft), ...groupIssues(draft)].map((issue) => at('questions', issue)),
    ...audienceNameIssues(draft, all.slice(0, place)).map((issue) => at('voters', issue)),
  ];
}

/** Returns the issues that the API would refuse. The draft is not saved until they are fixed. */
export function draftIssues(draft: Draft, now: number): Issue[] {
  const found: Issue[] = [];
  const add = (step: Step, code: IssueCode, field?: string, value?: number): void => void found.push({ step, code, field, value });
  if (draft.title.trim() === '') add('basics', 'title', 'title');
  if (bytes(draft.title) > MAX_TITLE_BYTES) add('basics', 'titleLong', 'title', MAX_TITLE_BYTES);
  if (bytes(draft.description) > MAX_DESCRIPTION_BYTES) add('basics', 'descriptionLong', 'description', MAX_DESCRIPTION_BYTES);
  if (draft.questions.length === 0) add('questions', 'noQuestion');
  found.push(...draft.questions.flatMap(questionIssues));
  const [opens, closes] = [utcOf(draft.opens, draft.zone), utcOf(draft.closes, draft.zone)];
  if (draft.timing === 'fixed' && opens === null) add('dates', 'opens', 'start_date');
  if (draft.timing === 'fixed' && closes === null) add('dates', 'closes', 'end_date');
  if (opens !== null && closes !== null) {
    if (Date.parse(opens) >= Date.parse(closes)) add('dates', 'order', 'end_date');
    else if (draft.timing === 'fixed' && Date.parse(closes) <= now) add('dates', 'past', 'end_date');
  }
  if (draft.striking && draft.proxies) add('rules', 'strikingProxies', 'striking');
  // A ballot's size means nothing while its numbers are wrong.
  const hasSize = !found.some(({ code }) => code === 'limits' || code === 'score');
  const all = [...found, ...secrecyIssues(draft).filter(({ code }) => hasSize || code !== 'secretLarge')];
  return all.map((issue) => withNoun(issue, draft));
}

function withNoun(issue: Issue, { questions }: Draft): Issue {
  const question = issue.question === undefined ? undefined : questions[issue.question - 1];
  return question ? { ...issue, noun: nounOf(contestOf(question), question.kind) } : issue;
}

function secrecyIssues(draft: Draft): Issue[] {
  if (draft.secrecy === 'open') return [];
  const found: Issue[] = ballotExcesses(draft.questions.map(contestOf).map(asShown)).map((excess) => ({ step: 'questions', ...excess }));
  if (draft.secrecy === 'guarded') found.push(...trusteeIssues(draft, (name) => bytes(name) > MAX_TITLE_BYTES).map((issue) => ({ step: 'rules' as const, ...issue })));
  if (!isWhole(minBallotsOf(draft), 1, Number.MAX_SAFE_INTEGER)) found.push({ step: 'rules', code: 'minBallots' });
  return found;
}

/** Returns the issues of secret rankings with the roll. They prevent publication, but not saving. */
export const rollIssues = (draft: Draft, roll: RollFacts): Issue[] =>
  draft.secrecy === 'open' ? [] : rollExcesses(draft.questions.map(contestOf), roll).map((excess) => ({ step: 'voters', ...excess }));

/** Whether an issue would also go away if the ballots were open. */
export const isSecrecyLimit = ({ code }: Issue): boolean => code.startsWith('secret');

/** Returns the audiences that cannot be counted, or are too small for a result. */
export function audienceIssues(draft: Draft, audiences: readonly Audience[]): Issue[] {
  return audiences.flatMap(({ contest, voters, size, problem }): Issue[] => {
    const at = { step: 'voters', question: contest + 1, field: contestField(contest, 'audience') } as const;
    if (problem !== undefined) return [{ ...at, code: 'staleAudience' }];
    return size === 'too-small' ? [{ ...at, code: voters === 0 ? 'emptyAudience' : 'smallAudience', value: minBallotsOf(draft) }] : [];
  });
}

/** Returns all issues that prevent publication. */
export function publishIssues(draft: Draft, now: number, voters: RollFacts & { waiting: boolean; audiences?: readonly Audience[] }): Issue[] {
  const found = [...draftIssues(draft, now), ...rollIssues(draft, voters)];
  if (draft.questions.some(({ isNominated }) => isNominated)) found.push({ step: 'check', code: 'nominations' });
  if (voters.waiting) found.push({ step: 'voters', code: 'listWaits' });
  else if (voters.onRoll === 0) found.push({ step: 'voters', code: 'noVoters' });
  else found.push(...audienceIssues(draft, voters.audiences ?? []));
  if (draft.secrecy === 'open') return found;
  const least = minBallotsOf(draft);
  const awaited = draft.secrecy === 'guarded' ? awaitedOf(draft) : [];
  if (awaited.length > 0) found.push({ step: 'rules', code: 'awaitedTrustees', value: awaited.join(', ') });
  if (voters.onRoll > 0 && voters.onRoll < least) found.push({ step: 'voters', code: draft.secrecy === 'partner' ? 'fewForPartner' : 'fewVoters', value: least });
  return found;
}
