/**
 * The terms for questions, paper, proxies, meetings, languages, nominations, own rules and striking (docs/SPEC.md, 22 to 24, 29 to 31).
 * A ballot is bound to them.
 */
import { bylawsCodec } from '../bylaws/codec.js';
import type { Bylaws } from '../bylaws/types.js';
import { bool, type Codec, constant, enumeration, fixed, Malformed, names, opt, struct, text, u8, u16, u32, vec } from './codec.js';
import { type Attachment, BASES, COMPARISONS, type Presentation, type Question, type RequiredMajority } from './question.js';

export { type Attachment, PLAIN_QUESTION, type Question, questionOf, type RequiredMajority } from './question.js';

const PRECEDENCES = ['paper-wins', 'online-wins', 'first-wins'] as const;

/** Which ballot counts when somebody votes both on paper and online. */
export type Precedence = (typeof PRECEDENCES)[number];

/** How many proxies one member may hold. */
export interface ProxyRules {
  most_held: number;
  /** The share of the roll's weight that a holder may have, their own weight included. */
  most_percent: number | null;
  /** Whether staying within one of the two caps is enough. */
  either: boolean;
}

/** The attendance that a meeting needs for a vote. */
export interface Quorum {
  members: number;
  of_members: RequiredMajority | null;
  of_weight: RequiredMajority | null;
  counts_proxies: boolean;
}

interface VoteOf {
  meeting: string;
  /** The vote that this one repeats, or whose run-off it is. */
  follows: string | null;
}

interface ContestTexts {
  title: string;
  text: string;
  options: { name: string; description: string }[];
}

/** An election's texts in further languages. Where one is empty, the original applies. */
export interface Languages {
  original: string;
  translations: { language: string; title: string; description: string; contests: ContestTexts[] }[];
}

export interface Statutes {
  /** The names of the groups that questions are limited to. */
  readonly audiences: string[];
  /** One for each contest, or none. */
  readonly questions: Question[];
  readonly paper: Precedence | null;
  readonly proxies?: ProxyRules;
  /** Makes the election a meeting. */
  readonly quorum?: Quorum;
  /** Makes the election a vote of a meeting. */
  readonly vote?: VoteOf;
  readonly languages?: Languages;
  /** The salted hash of the nominations' record. */
  readonly nominations?: string;
  /** Each contest's own rules, if any contest has some. */
  readonly bylaws?: Bylaws[];
  /** Announces that ineligible voters may be struck from the roll. */
  readonly striking?: true;
}

export const NO_STATUTES: Statutes = { audiences: [], questions: [], paper: null };

/** Whether a question adds nothing to its contest. */
export const isPlain = (question: Question): boolean =>
  Object.values(question).every((field) => field === null || field === false || field.length === 0);

/** Whether each of the terms from `02` on is present. */
const presence = ({
  audiences,
  questions,
  paper,
  proxies,
  quorum,
  vote,
  languages,
  nominations,
  bylaws,
  striking,
}: Statutes): boolean[] =>
  [audiences.length + questions.length, paper, proxies, quorum, vote, languages, nominations, bylaws, striking].map(Boolean);

export const hasStatutes = (statutes: Statutes): boolean => presence(statutes).includes(true);

/** Returns the names of the audiences that conditions are about. */
export const groupsOf = ({ conditions = [] }: Bylaws = {}): string[] => conditions.flatMap(({ among }) => among ?? []);

/** A question as the API shows it: on the contest, without the fields that have their default. */
export interface ShownQuestion {
  motion?: boolean;
  text?: string | null;
  attachments?: Attachment[];
  required_majority?: RequiredMajority | null;
  reopen?: number | null;
  audience?: { name: string } | null;
  by_head?: boolean;
  presentations?: { option: number; photo?: string | null; statement?: string | null }[];
  /** The contest's {@link Bylaws}, and the audiences that their conditions name. */
  rules?: unknown;
  groups?: unknown;
}

/** The terms as the API shows them: among the fields of the election. */
export interface ShownStatutes {
  id?: string;
  contests: readonly ShownQuestion[];
  paper?: Precedence | null;
  proxies?: { most_held: number; most_percent?: number | null; either?: boolean } | null;
  /** The meeting that this election is, or is a vote of. */
  meeting?: string | null;
  /** The vote that this one follows. The API has it in the meeting's list of votes. */
  follows?: string | null;
  /** The meeting's audiences. A vote that has an audience has them all, in this order. */
  meeting_audiences?: string[];
  /** A response has every field of these. */
  languages?: object;
  nominations_hash?: string | null;
  striking?: boolean;
}

/**
 * Returns the terms that an election of the API shows. A context computed from them binds a ballot to what the voter saw. Gateways
 * give audiences distinct names, and number them in the order in which questions, and then their conditions, first name them.
 *
 * Meetings and votes have terms that no ballot shows: the quorum, the meeting's audiences, and the vote that one follows. These come
 * from `signed`, the terms in the charter, if it is at hand.
 */
export function statutesOf(election: ShownStatutes, signed?: Statutes): Statutes {
  const { id, contests, paper = null, proxies, meeting, follows = null, nominations_hash: nominations } = election;
  const languages = election.languages as Languages | undefined;
  const unseen = meeting ? signed : undefined;
  const bylaws = contests.map(({ rules }) => (rules ?? {}) as Bylaws);
  const named = [...new Set(contests.flatMap(({ audience }, at) => [audience?.name ?? [], groupsOf(bylaws[at])].flat()))];
  const audiences = unseen?.audiences ?? (named.length > 0 ? (election.meeting_audiences ?? named) : []);
  const questions = contests.map(
    (shown): Question => ({
      motion: shown.motion ?? false,
      text: shown.text ?? '',
      attachments: shown.attachments ?? [],
      required_majority: shown.required_majority ?? null,
      reopen: shown.reopen ?? null,
      audience: shown.audience ? audiences.indexOf(shown.audience.name) : null,
      by_head: shown.by_head ?? false,
      presentations: (shown.presentations ?? []).map(({ option, photo = null, statement = null }) => ({
        option,
        photo,
        statement,
      })),
    }),
  );
  const asked = {
    audiences,
    questions: questions.every(isPlain) && audiences.length === 0 ? [] : questions,
    paper,
    ...(languages && { languages }),
    ...(nominations && { nominations }),
    ...(contests.some(({ rules }) => rules) && { bylaws }),
    ...(election.striking && { striking: true as const }),
  };
  if (meeting && meeting !== id) return { ...asked, vote: { meeting, follows: unseen?.vote?.follows ?? follows } };
  return {
    ...asked,
    ...(proxies && {
      proxies: { most_held: proxies.most_held, most_percent: proxies.most_percent ?? null, either: proxies.either ?? false },
    }),
    ...(unseen?.quorum && { quorum: unseen.quorum }),
  };
}

const hash = fixed(32);
const electionId = fixed(16);
const majority = opt(
  struct<RequiredMajority>({ numerator: u16, denominator: u16, comparison: names(...COMPARISONS), base: names(...BASES) }),
);

export const attachmentCodec = struct<Attachment>({ name: text, sha256: hash, bytes: u32 });
export const quorumCodec = struct<Quorum>({ members: u32, of_members: majority, of_weight: majority, counts_proxies: bool });

const question = struct<Question>({
  motion: bool,
  text,
  attachments: vec(attachmentCodec),
  required_majority: majority,
  reopen: opt(u16),
  audience: opt(u8),
  by_head: bool,
  presentations: vec(struct<Presentation>({ option: u16, photo: opt(hash), statement: opt(hash) })),
});

const contestTexts = struct<ContestTexts>({ title: text, text, options: vec(struct({ name: text, description: text })) });
const translation = struct({ language: text, title: text, description: text, contests: vec(contestTexts) });

/** The terms for the key, whose codecs need the curve. Open elections have none, and do without that code. */
export interface KeyTerms<K> {
  /** The codecs of the variants `00` and `01`. */
  codecs: [Codec<Partial<K>>, Codec<Partial<K>>];
  none: K;
  /** Whether each of the two is present. */
  present(terms: K): [boolean, boolean];
}

/** Returns the codec of a charter's terms (21.1). It refuses an unknown term, because every term changes the rules. */
export function termsCodecWith<K extends object>({ codecs, none, present }: KeyTerms<K>): Codec<K & Statutes> {
  type Term = { variant: number; fields: Partial<K> | Partial<Statutes> };
  const variants = [
    ...codecs,
    struct<Pick<Statutes, 'audiences' | 'questions'>>({ audiences: vec(text), questions: vec(question) }),
    struct<{ paper: Precedence }>({ paper: names(...PRECEDENCES) }),
    struct({ proxies: struct<ProxyRules>({ most_held: u16, most_percent: opt(u8), either: bool }) }),
    struct({ quorum: quorumCodec }),
    struct({ vote: struct<VoteOf>({ meeting: electionId, follows: opt(electionId) }) }),
    struct({ languages: struct<Languages>({ original: text, translations: vec(translation) }) }),
    struct({ nominations: hash }),
    struct({ bylaws: vec(bylawsCodec) }),
    constant({ striking: true }),
  ] as Codec<Term['fields']>[];
  const list = vec(
    enumeration<Term>(
      variants.map((codec, variant) => ({
        read: (from) => ({ variant, fields: codec.read(from) }),
        write: (to, { fields }) => codec.write(to, fields),
      })),
      ({ variant }) => variant,
    ),
  );
  return {
    read(from) {
      const terms = list.read(from);
      if (terms.some(({ variant }, at) => variant <= (terms[at - 1]?.variant ?? -1))) throw new Malformed('terms are out of order');
      return Object.assign({ ...none, ...NO_STATUTES }, ...terms.map(({ fields }) => fields));
    },
    write(to, terms) {
      const has = [...present(terms), ...presence(terms)];
      list.write(
        to,
        has.flatMap((isThere, variant) => (isThere ? { variant, fields: terms } : [])),
      );
    },
  };
}

const keyTerm: Codec<object> = {
  read: () => {
    throw new Malformed('an open election has no key');
  },
  write: () => undefined,
};

/** The terms of an open election. */
export const statutesCodec: Codec<Statutes> = /* @__PURE__ */ termsCodecWith<object>({
  codecs: [keyTerm, keyTerm],
  none: {},
  present: () => [false, false],
});
