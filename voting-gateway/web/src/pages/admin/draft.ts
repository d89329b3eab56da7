/**
 * Creates drafts, and converts them to and from the API's form. A new field of `NewElection` does not compile until this file sends
 * it, because saving would otherwise reset it.
 */
import { NO_END, NO_START } from 'voting-sdk/api/dates';
import { revoteOf, timingOf, visibilityOf } from 'voting-sdk/api/enums';
import { partnerOf } from 'voting-sdk/api/partner';
import { isDraft } from 'voting-sdk/api/phases';
import { SERVER_TRUSTEE } from 'voting-sdk/api/secrecy';
import type { Contest, Election, Method, NewContest, NewElection, TieRule } from 'voting-sdk/api/types';
import { isPartyList, usesScores } from 'voting-sdk/ballot/form';
import { isForPeopleOnLists, rulesOf } from 'voting-sdk/bylaws/cells';
import { isMotion } from '../elections/answers';
import { isProposal } from '../elections/roles';
import { hasTrustees } from '../sealed/sealing';
import { audienceFrom, audienceToApi, EVERYONE, groupsFrom, groupToApi, type StoredElection } from './audience';
import { newKey } from './keys';
import { kindOf, RULES, usualMax } from './kinds';
import { majorityFrom, majorityToApi, USUAL_FRACTION } from './majority';
import { maxOptions, supportedRules } from './methods';
import type { AudienceDraft, Draft, Kind, OptionDraft, QuestionDraft } from './model';
import { countBy, type Further } from './rules/counting';
import { adopted, documentOf } from './rules/document';
import { groupsOf } from './rules/groups';
import { applicableSettings, settingsFrom, settingsToApi } from './settings';
import { atWall, exactly, NEVER, utcOf } from './moment';
import { languagesFrom, languagesToApi } from './translations';
import { defaultMinBallots, minBallotsOf, sealingDraft, thresholdOf, trusteesOf, type DefaultTrustees } from './trustees';
import { toWall } from './zones';

/** Contest fields that stay optional, because some methods refuse them. */
type Settings = 'unranked' | 'earlier_stages' | 'tie_order' | 'required_majority';
/** Contest fields that are undefined, and so not sent, unless the question uses them. */
type Extras = 'motion' | 'text' | 'attachments' | 'reopen' | 'presentations' | 'by_head' | 'nominated' | 'audience' | 'rules' | 'groups';
/**
 * A request with every field required, so that a new API field does not compile until the wizard handles it. An omitted field
 * would be reset to its default at the next save. Only `members_only` keeps its value, and has its own route.
 */
type ElectionRequest = Required<Omit<NewElection, 'candidates' | 'members_only' | 'partner' | 'sealing' | 'paper' | 'proxies' | 'striking' | 'languages'>> & Pick<NewElection, 'partner' | 'sealing' | 'paper' | 'proxies' | 'striking' | 'languages'>;
type ContestRequest = Required<Omit<NewContest, Settings | Extras>> & Pick<NewContest, Settings> & { [Field in Extras]: NewContest[Field] };

export const newOption = (): OptionDraft => ({ key: newKey(), name: '', description: '', withdrawn: false, isReopen: false, photo: null, statement: null });

export const newQuestion = (): QuestionDraft => ({
  key: newKey(),
  title: '',
  kind: 'post',
  method: 'plurality',
  options: [newOption(), newOption()],
  answers: [],
  text: '',
  attachments: [],
  audience: EVERYONE,
  isByHead: false,
  isNominated: false,
  seats: null,
  min: null,
  max: null,
  maxScore: null,
  allowBlank: true,
  majority: 'most-votes',
  fraction: USUAL_FRACTION,
  quorum: null,
  quorumOf: 'voters',
  ties: null,
  settings: {},
  order: 'listed',
  rules: {},
  groups: [],
});

/** Returns a copy with keys of its own. */
export function copyOf(question: QuestionDraft): QuestionDraft {
  const rekeyed = (option: OptionDraft): OptionDraft => ({ ...option, key: newKey() });
  return { ...question, key: newKey(), options: question.options.map(rekeyed), answers: question.answers.map(rekeyed) };
}

/** Whether the user has put anything into an option. */
export const isWritten = ({ name, description, photo, statement }: OptionDraft): boolean =>
  name.trim() !== '' || description.trim() !== '' || photo !== null || statement !== null;

/** Returns the options that stand on the ballot, in the places that the API knows them by. */
export const optionsOf = ({ kind, options, answers, isNominated }: Pick<QuestionDraft, 'kind' | 'options' | 'answers' | 'isNominated'>): OptionDraft[] =>
  (kind !== 'formalMotion' ? options : isNominated ? [] : answers).filter(({ name }) => name.trim() !== '');

/** Whether a question has rules of its own. */
export const hasRules = (question: QuestionDraft): boolean => documentOf(question, optionsOf(question)) !== undefined;

/** Returns how many options a question has, or can come to have through nominations. */
export const placesOf = (question: QuestionDraft): number => (question.isNominated ? maxOptions(question.method) : optionsOf(question).length);

/** Whether members can nominate for a question of this kind. */
export const isForPeople = ({ kind, method }: Pick<QuestionDraft, 'kind' | 'method'>): boolean =>
  kind === null ? !isPartyList(method) : kind === 'post' || kind === 'seats';

/** Adds "re-open nominations" under this name as the last option, or removes it for null. */
export function withReopen(options: readonly OptionDraft[], name: string | null): OptionDraft[] {
  const others = options.filter(({ isReopen }) => !isReopen);
  return name === null ? others : [...others, { ...newOption(), name, isReopen: true }];
}

/** Chooses a count method directly. */
export function asMethod(question: QuestionDraft, chosen: Method | Further): QuestionDraft {
  const { method, rules } = countBy(question, chosen);
  const isNominated = question.isNominated && isForPeople(question) && !isPartyList(method);
  return { ...question, kind: null, method, rules, isNominated, usualWay: undefined, options: supportedRules(method, rules).reopen ? question.options : withReopen(question.options, null) };
}

/** Returns the majority and the rule for ties under another kind. Those that the earlier kind had not set were chosen, and stay. */
function chosenRules({ kind: before, majority, ties, isPoll }: QuestionDraft, kind: Kind): Pick<QuestionDraft, 'majority' | 'ties'> {
  const usual = RULES[before ?? 'post'];
  const usualTies = isPoll ? 'fail' : usual.ties;
  const keepsTies = ties !== null && ties !== usualTies && kind !== 'formalMotion';
  return { majority: majority === usual.majority ? RULES[kind].majority : majority, ties: keepsTies ? ties : RULES[kind].ties };
}

/** Drops the rules that a kind cannot have. */
function fittedTo(question: QuestionDraft, kind: Kind): QuestionDraft {
  if (kind === 'date') return { ...question, options: withReopen(question.options, null) };
  if (kind !== 'motion' && kind !== 'formalMotion') return question;
  const { substitutes: _substitutes, one_office: _office, limits: _limits, stv_limits: _stv, ...rules } = question.rules;
  if (kind === 'motion') return { ...question, rules, options: withReopen(question.options, null) };
  // A tied motion either fails or is decided by a person.
  return { ...question, rules: { ...rules, ties: rules.ties?.at(-1) === 'person' ? ['person'] : undefined } };
}

/** Whether the result will say carried or not. For "Yes or no", the count goes by the words of the answers. */
export function decidesMotion(question: QuestionDraft): boolean {
  if (question.kind !== 'motion') return question.kind === 'formalMotion';
  const options = optionsOf(question);
  return options.length === 0 || isProposal({ method: question.method, options });
}

/** Applies a preset. A motion gets `answers` as its options, unless the user has typed others. */
export function asKind(question: QuestionDraft, kind: Kind, answers: readonly string[]): QuestionDraft {
  const plain = isForPeopleOnLists(question.rules) ? asMethod(question, 'plurality') : question;
  const preset = { ...asMethod(fittedTo(plain, kind), RULES[kind].method), ...RULES[kind], ...chosenRules(question, kind), kind, isPoll: undefined };
  preset.isNominated &&= isForPeople(preset);
  const named = (names: readonly string[]): OptionDraft[] => names.map((name) => ({ ...newOption(), name }));
  if (kind === 'formalMotion') return { ...preset, answers: named(answers) };
  const isFilledIn = preset.options.every((option) => !isWritten(answers.includes(option.name) ? { ...option, name: '' } : option));
  return isFilledIn ? { ...preset, options: named(kind === 'motion' ? answers : ['', '']) } : preset;
}

const DAY = 86_400_000;

/** Opens tomorrow at eight and closes a week later at eight in the evening, in the reader's zone. */
export function usualDates(zone: string, now: number): Pick<Draft, 'opens' | 'closes'> {
  const day = (days: number): string => toWall(new Date(now + days * DAY), zone).slice(0, 10);
  return { opens: atWall(`${day(1)}T08:00`), closes: atWall(`${day(8)}T20:00`) };
}

export function newDraft(zone: string, now: number, office?: DefaultTrustees, partner?: string): Draft {
  return {
    title: '',
    description: '',
    questions: [newQuestion()],
    ...usualDates(zone, now),
    zone,
    timing: 'fixed',
    results: 'after-close',
    revote: 'first-counts',
    // An office that has a partner, or has appointed trustees, wants them to guard its elections.
    secrecy: partner !== undefined ? 'partner' : office && !office.areSimulated ? 'guarded' : 'secret',
    partner,
    ...sealingDraft(office),
    paper: null,
    proxies: null,
    striking: false,
    languages: null,
  };
}

const nullIfDefault = <T>(value: T, defaultValue: T): T | null => (value === defaultValue ? null : value);

function optionsFrom({ options, withdrawn, reopen, presentations }: Contest): OptionDraft[] {
  return options.map(({ name, description = '' }, place) => {
    const { photo = null, statement = null } = presentations?.find(({ option }) => option === place) ?? {};
    return { key: newKey(), name, description, withdrawn: withdrawn.includes(place), isReopen: place === reopen, photo, statement };
  });
}

function questionFrom(contest: Contest, audience: AudienceDraft, groups: AudienceDraft[]): QuestionDraft {
  const { method, options, seats, thresholds } = contest;
  const kind = kindOf(contest);
  const isNominated = contest.nominated ?? false;
  const own = adopted(rulesOf(contest), method, optionsFrom(contest));
  return {
    key: newKey(),
    title: contest.title,
    kind,
    method,
    options: contest.motion ? [newOption(), newOption()] : own.options,
    answers: contest.motion ? own.options : [],
    text: contest.text ?? '',
    attachments: contest.attachments ?? [],
    audience,
    isByHead: contest.by_head ?? false,
    isNominated,
    seats: nullIfDefault(contest.seats, 1),
    min: nullIfDefault(contest.min, 1),
    max: nullIfDefault(contest.max, usualMax({ kind, method, seats, isNominated }, options.length)),
    maxScore: usesScores(method) ? nullIfDefault(contest.max_score, 5) : null,
    allowBlank: contest.allow_blank,
    ...majorityFrom(contest),
    quorum: nullIfDefault(thresholds.quorum_percent, 0),
    quorumOf: thresholds.quorum_of,
    ...(thresholds.quorum_percent === 0 && thresholds.quorum_of === 'weight' && { isPoll: true }),
    // Keep `fail` even if the options are renamed later. A default `lot` keeps following the options.
    ties: contest.tie_order ? 'listed' : thresholds.ties === 'lot' ? nullIfDefault(thresholds.ties, defaultTies(options.map(({ name }) => name))) : thresholds.ties,
    settings: settingsFrom(contest),
    order: contest.order,
    rules: own.rules,
    groups,
  };
}

/** Whether an election can still be changed. */
export const isChangeable = ({ phase }: Pick<Election, 'phase'>): boolean => isDraft(phase);

/** Returns the phase that matters to an editor. No person's work is lost if a ceremony with the partner begins again. */
export const editedPhase = ({ phase, sealing }: Pick<Election, 'phase' | 'sealing'>): string => (phase === 'ready' && partnerOf(sealing) ? 'draft' : phase);

export function draftFrom(election: StoredElection, zone: string, office?: DefaultTrustees): Draft {
  return {
    title: election.title,
    description: election.description,
    questions: election.contests.map((contest, place) => questionFrom(contest, audienceFrom(election, place), groupsFrom(election, place))),
    opens: election.start_date === NO_START ? NEVER : exactly(election.start_date),
    closes: election.end_date === NO_END ? NEVER : exactly(election.end_date),
    zone,
    timing: timingOf(election.timing),
    results: visibilityOf(election.results),
    revote: revoteOf(election.revote),
    ...secrecyFrom(election, office),
    paper: election.paper ?? null,
    proxies: election.proxies ?? null,
    striking: election.striking ?? false,
    languages: languagesFrom(election),
  };
}

function secrecyFrom(election: Election, office: DefaultTrustees): Pick<Draft, 'secrecy' | 'partner' | 'trustees' | 'threshold' | 'minBallots'> {
  const { sealing } = election;
  if (!sealing) return { secrecy: 'open', ...sealingDraft(office) };
  const partner = partnerOf(sealing)?.name;
  if (partner !== undefined) return { secrecy: 'partner', partner, ...sealingDraft(office) };
  if (hasTrustees(election)) return { secrecy: 'guarded', ...sealingDraft(sealing) };
  return { secrecy: 'secret', ...sealingDraft(office), minBallots: nullIfDefault(sealing.min_ballots, defaultMinBallots('secret')) };
}

/** Copies an election into a new draft. It keeps the dates only if they are in the future. */
export function draftFromTemplate(election: StoredElection, zone: string, now: number, office?: DefaultTrustees): Draft {
  const like = draftFrom(election, zone, office);
  const fresh = like.timing === 'fixed' ? usualDates(zone, now) : { opens: NEVER, closes: NEVER };
  const { opens, closes } = Date.parse(election.start_date) > now ? like : fresh;
  const questions = like.questions.map((question) => ({ ...question, options: question.options.filter(({ withdrawn }) => !withdrawn) }));
  return { ...like, questions, opens, closes };
}

/** Returns the API's secrecy fields. */
export function secrecyOf(draft: Draft): Pick<ElectionRequest, 'secrecy' | 'partner' | 'sealing'> {
  const min_ballots = minBallotsOf(draft);
  switch (draft.secrecy) {
    case 'open':
      return { secrecy: 'open' };
    case 'secret':
      // The short form has no room for a minimum.
      return draft.minBallots === null ? { secrecy: 'secret' } : { secrecy: 'sealed', sealing: { threshold: 1, min_ballots, trustees: [{ name: SERVER_TRUSTEE }] } };
    case 'partner':
      return { secrecy: 'secret', partner: true };
    case 'guarded':
      return { secrecy: 'sealed', sealing: { threshold: thresholdOf(draft), min_ballots, trustees: trusteesOf(draft) } };
  }
}

/** A tied motion fails, whereas a tie between candidates is decided by lot. */
export const defaultTies = (names: readonly string[]): TieRule => (isMotion(names) ? 'fail' : 'lot');

/** Returns the tie rule, with the default applied. */
export const tiesOf = ({ ties, options }: Pick<QuestionDraft, 'ties' | 'options'>): TieRule | 'listed' =>
  ties ?? defaultTies(options.map(({ name }) => name.trim()).filter((name) => name !== ''));

/** Whether the options may be shuffled. Answers such as yes and no keep their order. */
export const canShuffle = ({ kind, options }: Pick<QuestionDraft, 'kind' | 'options'>): boolean =>
  kind !== 'motion' && kind !== 'formalMotion' && !isMotion(options.map(({ name }) => name.trim()).filter((name) => name !== ''));

const unlessEmpty = <T>(list: T[]): T[] | undefined => (list.length > 0 ? list : undefined);

function extrasOf(question: QuestionDraft): Omit<Pick<ContestRequest, Extras>, 'audience' | 'groups'> {
  const options = optionsOf(question);
  const rules = documentOf(question, options);
  const reopen = options.findIndex(({ isReopen }) => isReopen);
  const presentations = options.flatMap(({ photo, statement }, option) =>
    photo === null && statement === null ? [] : [{ option, photo: photo ?? undefined, statement: statement ?? undefined }],
  );
  return {
    motion: question.kind === 'formalMotion' || undefined,
    text: question.text.trim() || undefined,
    attachments: unlessEmpty(question.attachments.map(({ name, sha256, bytes }) => ({ name: name.trim(), sha256, bytes }))),
    reopen: reopen < 0 ? undefined : reopen,
    presentations: unlessEmpty(presentations),
    by_head: question.isByHead || undefined,
    nominated: question.isNominated || undefined,
    rules: rules && { ...rules },
  };
}

/** Converts a question to a contest, but for its audience and groups: applies defaults, and drops the rules that its method does not support. */
export function contestOf(question: QuestionDraft): Omit<ContestRequest & Contest, 'audience' | 'groups'> {
  const { method } = question;
  const takes = supportedRules(method, question.rules);
  const options = optionsOf(question).map(({ name, description, withdrawn }) => ({ name: name.trim(), description: description.trim(), withdrawn }));
  const required = majorityToApi(takes.thresholds ? question : { ...question, majority: 'most-votes' });
  const quorum = question.quorum ?? 0;
  const keepsBase = quorum > 0 || (takes.thresholds && question.isPoll);
  const quorumOf = keepsBase ? question.quorumOf : 'voters';
  // Steps for ties, if the method can use any, take the place of the question's rule.
  const hasSteps = documentOf(question, [])?.ties !== undefined;
  const tied = !hasSteps ? tiesOf(question) : question.kind === 'formalMotion' ? 'fail' : 'lot';
  const ties = tied === 'fail' && takes.ties ? 'fail' : 'lot';
  return {
    title: question.title.trim(),
    method,
    options: options.map(({ name, description }) => ({ name, description })),
    seats: takes.seats ? (question.seats ?? 1) : 1,
    min: takes.limits ? (question.min ?? 1) : 1,
    max: (takes.limits ? question.max : null) ?? usualMax(question, options.length),
    allow_blank: question.allowBlank,
    max_score: takes.maxScore ? (question.maxScore ?? 5) : 0,
    ...required,
    quorum_percent: quorum,
    quorum_of: quorumOf,
    ties,
    thresholds: { majority: required.majority, quorum_percent: quorum, quorum_of: quorumOf, ties },
    order: canShuffle(question) ? question.order : 'listed',
    // An order for ties can be drawn only once the candidates are known.
    ...(tied === 'listed' && !question.isNominated && { tie_order: options.map(({ name }) => name) }),
    ...settingsToApi(applicableSettings(method, question.settings, false)),
    withdrawn: options.flatMap(({ withdrawn }, place) => (withdrawn ? [place] : [])),
    ...extrasOf(question),
  };
}

/** Returns all that the API is told of a question. */
export function requestOf(question: QuestionDraft): ContestRequest {
  const { thresholds: _, ...contest } = contestOf(question);
  return { ...contest, audience: audienceToApi(question.audience), groups: unlessEmpty(groupsOf(question).map(groupToApi)) };
}

/** Returns the caps in one spelling, so that equal drafts give equal requests. */
export const proxiesOf = ({ proxies }: Pick<Draft, 'proxies'>): NewElection['proxies'] =>
  proxies ? { most_held: proxies.most_held, most_percent: proxies.most_percent, either: proxies.either || undefined } : undefined;

/** Returns the request body. An invalid time becomes an empty string, which the API refuses. */
export function toApi(draft: Draft): ElectionRequest {
  const texts = { title: draft.title.trim(), description: draft.description.trim(), contests: draft.questions.map(requestOf) };
  return {
    ...texts,
    start_date: utcOf(draft.opens, draft.zone) ?? '',
    end_date: utcOf(draft.closes, draft.zone) ?? '',
    timing: draft.timing,
    results: draft.results,
    revote: draft.revote,
    ...secrecyOf(draft),
    paper: draft.paper ?? undefined,
    proxies: proxiesOf(draft),
    striking: draft.striking || undefined,
    languages: languagesToApi(draft.languages, texts),
  };
}

/** Says that questions have no rules, where the gateway would not take silence for that: if they replace some that had. */
export const replacingContests = (earlier: Pick<Election, 'contests'> | undefined, contests: NewContest[]): NewContest[] =>
  earlier?.contests.some(({ rules }) => rules) ? contests.map((contest) => ({ ...contest, rules: contest.rules ?? {} })) : contests;

/** Returns the request that replaces a stored draft. One that omits `striking` would leave it on. */
export const replacing = (earlier: Election, request: NewElection): NewElection => ({
  ...request,
  contests: request.contests && replacingContests(earlier, request.contests),
  striking: request.striking ?? (earlier.striking ? false : undefined),
});

/** Returns what voters would read if the draft were announced. */
export function ballotOf(draft: Draft): Pick<Election, 'title' | 'description' | 'contests' | 'languages'> {
  const { title, description, languages } = toApi(draft);
  return { title, description, contests: draft.questions.map(contestOf), languages: languages ?? undefined };
}

/** Whether two drafts give the same request body. */
export const isSame = (a: Draft, b: Draft): boolean => JSON.stringify(toApi(a)) === JSON.stringify(toApi(b));

/** The list with the member at `from` moved to `to`. */
export function moved<T>(list: readonly T[], from: number, to: number): T[] {
  const [member] = list.slice(from, from + 1);
  if (member === undefined || to < 0 || to >= list.length) return [...list];
  const others = list.filter((_, place) => place !== from);
  return [...others.slice(0, to), member, ...others.slice(to)];
}
