/** An election as the wizard holds it. `draft.ts` converts it to and from the API's form. */
import type { SecrecyLevel } from 'voting-sdk/api/secrecy';
import type { Contest, Election, Majority, Method, OptionOrder, QuorumBase, Revote, TieRule, Timing, Visibility } from 'voting-sdk/api/types';
import type { Bylaws } from 'voting-sdk/bylaws/types';
import type { MemberGroup } from '../../services/members';
import type { ProxyRules } from '../meeting/api';
import type { Moment } from './moment';
import type { SettingValues } from './settings';

/** `partner`: guarded by this server and its partner, and by nobody else. */
export type Level = SecrecyLevel | 'partner';

export interface Draft {
  title: string;
  description: string;
  questions: QuestionDraft[];
  opens: Moment;
  closes: Moment;
  /** The time zone for showing and entering times. */
  zone: string;
  timing: Timing;
  results: Visibility;
  revote: Revote;
  /** Only the user changes this. A draft that cannot have its level has an issue, and is not saved. */
  secrecy: Level;
  /** The partner's name, if that level can be chosen or was chosen earlier. It is never sent. */
  partner?: string;
  /** They and the threshold apply only if the level is `guarded`. */
  trustees: TrusteeDraft[];
  threshold: number | null;
  minBallots: number | null;
  /** Which ballot counts if somebody votes both ways; null if there are no paper ballots. */
  paper: Precedence | null;
  /** Null if there are no proxies. */
  proxies: ProxyRules | null;
  /** Whether ineligible voters may be struck from the roll. */
  striking: boolean;
  /** Null if the election is in one language. */
  languages: LanguagesDraft | null;
}

export interface LanguagesDraft {
  original: string;
  /** `texts` has each translation by its original. */
  translations: { language: string; texts: ReadonlyMap<string, string> }[];
}

export type Precedence = NonNullable<Election['paper']>;
export type RequiredMajority = NonNullable<Contest['required_majority']>;
export type Attachment = NonNullable<Contest['attachments']>[number];

/** A contest in the wizard. A null number means the default. */
export interface QuestionDraft {
  key: string;
  title: string;
  /** The chosen preset; null if a count method was chosen directly. The API is only told of a formal motion. */
  kind: Kind | null;
  method: Method;
  options: OptionDraft[];
  /** For and against. A formal motion has these instead of `options`, which stay in case the user changes the kind back. */
  answers: OptionDraft[];
  text: string;
  attachments: Attachment[];
  audience: AudienceDraft;
  /** Whether every voter has one vote, whatever their weight on the roll. */
  isByHead: boolean;
  /** Whether members' nominations are to fill it. A formal motion then only keeps a place for theirs. */
  isNominated: boolean;
  seats: number | null;
  min: number | null;
  max: number | null;
  maxScore: number | null;
  allowBlank: boolean;
  majority: MajorityChoice;
  /** Applies only if the majority is `other`. */
  fraction: FractionDraft;
  quorum: number | null;
  quorumOf: QuorumBase;
  /** Keeps `quorumOf` without a quorum, where it marks a poll. Otherwise it is left over from a quorum that was removed. */
  isPoll?: boolean;
  /** How voters answered before the rules gave them another ballot. Removing that ballot brings it back. */
  usualWay?: Pick<QuestionDraft, 'kind' | 'min' | 'max'> & { method: Method | Exclude<NonNullable<Bylaws['method']>, Method> };
  /** Null for the default, which depends on the options; `listed` if they are the order for ties. */
  ties: TieRule | 'listed' | null;
  /** The method's non-default settings. */
  settings: SettingValues;
  /** Whether options appear as listed, or in a random order for each voter. */
  order: OptionOrder;
  rules: RulesDraft;
  /** Who is in the groups that the rules name. Those that they no longer name stay, in case they do again. */
  groups: AudienceDraft[];
}

/** The rules that have no plain setting. Its options hold the labels; `rules/document.ts` puts the two together. */
export type RulesDraft = Omit<Bylaws, 'candidates' | 'allows_vacancies'>;

export type Labels = Record<string, string>;

/** Somebody on a list. */
export interface PersonDraft {
  key: string;
  name: string;
  labels: Labels;
}

export type MajorityChoice = Majority | 'three-quarters' | 'unanimous' | 'other';

/** A majority as it is typed. */
export interface FractionDraft extends Pick<RequiredMajority, 'comparison' | 'base'> {
  numerator: number | null;
  denominator: number | null;
}

/** Without groups and exceptions, everyone on the roll may answer. */
export interface AudienceDraft {
  /** It is public. If it is empty, the gateway makes one from the groups. */
  name: string;
  groups: MemberGroup[];
  /** The labels of voters who may not answer. */
  except: string[];
}

/** The API refers to options by their places. Here each holds what belongs to it, so that all of it moves along. */
export interface OptionDraft {
  key: string;
  name: string;
  description: string;
  /** Only other clients set this. The wizard preserves it. */
  withdrawn: boolean;
  /** Whether it means "re-open nominations". */
  isReopen: boolean;
  /** The hashes of stored files. */
  photo: string | null;
  statement: string | null;
  labels?: Labels;
  /** If it is a list, its people in order. */
  people?: PersonDraft[];
  /** The name by which the rules mention it, whatever it is called by now. */
  knownAs?: string;
  /** The place of its labels in the rules, if they are not in the ballot's order. For people on lists, that is their lists' order. */
  row?: number;
}

export interface TrusteeDraft {
  /** The React key of the row. */
  key: string;
  name: string;
  /** Empty if the trustee will create a key through an invitation link, and for the server. */
  publicKey: string;
}

/** The presets for a question, in display order. `kinds.ts` has their rules. */
export const KINDS = ['motion', 'formalMotion', 'post', 'seats', 'date', 'lists'] as const;
export type Kind = (typeof KINDS)[number];
