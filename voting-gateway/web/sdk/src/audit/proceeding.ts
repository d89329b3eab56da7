/** The codec for what a meeting puts on record besides its votes and its attendance (docs/SPEC.md, section 28). */
import { bool, type Codec, enumeration, fixed, names, opt, struct, text, u16, u32, u64, vec } from '../ballot/codec.js';
import { type Attachment, attachmentCodec, type Quorum, quorumCodec } from '../ballot/statutes.js';

/** The format version that a meeting has from its first proceeding on. */
export const PROCEEDINGS_FORMAT = 6;

/** The rules of a meeting that its charter has no term for. */
export interface Procedure {
  hasCastingVote: boolean;
  /** The quorum once the meeting has been adjourned without one. */
  secondCall: Quorum | null;
  allowsRepresentatives: boolean;
}

export interface Hands {
  inFavour: number;
  against: number;
  abstaining: number | null;
}

export type Ruling = { kind: 'carried' } | { kind: 'rejected' } | { kind: 'elected'; names: string[] };

/** A decision as the chair has declared it. No ballots prove it. */
export interface Declaration {
  /** A topic, a vote, an amendment, or with a new id a matter from the floor. */
  subject: string;
  /** 0, unless a casting vote decides the tie in a later contest of a counted vote. */
  contest: number;
  title: string;
  wording: string;
  manner: 'hands' | 'unopposed' | 'casting vote';
  hands: Hands | null;
  ruling: Ruling;
}

/** Times are Unix milliseconds, because it takes a rule, and not the encoding, to make them valid dates. */
export type Proceeding =
  | ({ kind: 'procedure' } & Procedure)
  | { kind: 'notice'; startsAt: bigint | null; place: string }
  | { kind: 'topic'; id: string; title: string; text: string; attachments: Attachment[] }
  | { kind: 'withdrawal'; id: string }
  | { kind: 'order'; items: string[] }
  | { kind: 'debate'; item: string | null }
  | { kind: 'amendment'; id: string; motion: string; wording: string }
  | ({ kind: 'decision' } & Declaration)
  /** `decision` is a number among the proceedings, from 1. */
  | { kind: 'retraction'; decision: number; reason: string }
  | { kind: 'adjournment'; until: bigint; place: string }
  | { kind: 'resumption' }
  | { kind: 'representative'; pseudonym: string; key: string };

export type ProceedingOf<K extends Proceeding['kind']> = Extract<Proceeding, { kind: K }>;

type Fields<T> = { [F in Exclude<keyof T, 'kind'>]: Codec<T[F]> };

/** Returns the codec of a union, given the fields of each kind in the order of the variants. */
export function union<T extends { kind: string }>(variants: { [K in T['kind']]: Fields<Extract<T, { kind: K }>> }): Codec<T> {
  const kinds = Object.keys(variants) as T['kind'][];
  const variant = (kind: T['kind']): Codec<T> => {
    const fields = struct<object>(variants[kind]);
    return { read: (from) => ({ kind, ...fields.read(from) }) as T, write: fields.write };
  };
  return enumeration(kinds.map(variant), ({ kind }) => kinds.indexOf(kind));
}

const id = fixed(16);

export const proceedingCodec: Codec<Proceeding> = union<Proceeding>({
  procedure: { hasCastingVote: bool, secondCall: opt(quorumCodec), allowsRepresentatives: bool },
  notice: { startsAt: opt(u64), place: text },
  topic: { id, title: text, text, attachments: vec(attachmentCodec) },
  withdrawal: { id },
  order: { items: vec(id) },
  debate: { item: opt(id) },
  amendment: { id, motion: id, wording: text },
  decision: {
    subject: id,
    contest: u16,
    title: text,
    wording: text,
    manner: names('hands', 'unopposed', 'casting vote'),
    hands: opt(struct<Hands>({ inFavour: u32, against: u32, abstaining: opt(u32) })),
    ruling: union<Ruling>({ carried: {}, rejected: {}, elected: { names: vec(text) } }),
  },
  retraction: { decision: u32, reason: text },
  adjournment: { until: u64, place: text },
  resumption: {},
  representative: { pseudonym: fixed(32), key: fixed(32) },
});
