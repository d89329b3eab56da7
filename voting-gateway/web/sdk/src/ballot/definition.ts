/**
 * Encodes an election's definition (docs/SPEC.md, section 8) and computes its context. A page computes the context from the
 * definition that it shows, so a gateway cannot get a ballot signed for a different one.
 */
import { MAJORITIES, OPTION_ORDERS, QUORUM_BASES, REVOTES, TIE_RULES, TIMINGS, VISIBILITIES } from '../api/enums.js';
import type { Contest, Election, Sealing, Trustee } from '../api/types.js';
import { bool, type Codec, constant, enumeration, fixed, names, struct, text, u16, u64, u8, unhex, vec } from './codec.js';
import { METHODS } from '../api/counting.js';
import { digest, digestParts } from './hash.js';
import { hasStatutes, type ShownQuestion, type ShownStatutes, type Statutes, statutesCodec, statutesOf } from './statutes.js';

type Optional<T, K extends keyof T> = Omit<T, K> & Partial<Pick<T, K>>;

/** The API's thresholds. Decoding omits the rules that have their default. */
type Thresholds = Optional<Contest['thresholds'], 'ties' | 'quorum_of'>;

/** The API's contest without its question, which is in the terms. Decoding omits the rules that have their default. */
export interface DefinedContest extends Optional<Omit<Contest, 'thresholds' | 'options' | keyof ShownQuestion>, 'order'> {
  thresholds: Thresholds;
  options: Optional<Contest['options'][number], 'description'>[];
}

/** The signed part of a sealed election's trustee settings. */
type Trustees = Pick<Sealing, 'threshold' | 'min_ballots'> & { trustees: Pick<Trustee, 'name' | 'key'>[] };

/** The signed fields of the API's election. */
export interface Definition
  extends Pick<Election, 'id' | 'title' | 'description' | 'start_date' | 'end_date' | 'timing' | 'revote' | 'secrecy' | 'results' | 'registrar' | 'created_by'> {
  contests: DefinedContest[];
  sealing?: Trustees;
}

/** A definition as the API shows it, with its terms among its fields. */
export interface ShownDefinition extends Definition, Omit<ShownStatutes, 'id' | 'contests'> {
  contests: (DefinedContest & ShownQuestion)[];
}

/** A time: RFC 3339 in memory, Unix milliseconds in bytes. */
export const time: Codec<string> = {
  read: (from) => new Date(Number(u64.read(from))).toISOString(),
  write: (to, value) => u64.write(to, BigInt(Date.parse(value))),
};

const option: Codec<DefinedContest['options'][number]> = {
  read: (from) => ({ name: text.read(from), description: text.read(from) }),
  write(to, { name, description }) {
    text.write(to, name);
    text.write(to, description ?? '');
  },
};

/** The rules stored as flags, from bit 2 upwards: the name, the default, and the value when the bit is set. */
const FLAGS = [
  ['unranked', 'last', 'no-opinion'],
  ['earlier_stages', 'decide', 'ignore'],
  ['ties', ...TIE_RULES],
  ['quorum_of', ...QUORUM_BASES],
  ['order', ...OPTION_ORDERS],
  ['ties_by', 'lot', 'list'],
] as const;

/** Rules that are encoded with the thresholds, although the API has them on the contest. */
type ContestFlags = Pick<DefinedContest, 'order' | 'unranked' | 'earlier_stages'> & { ties_by?: string };
type Rules = Thresholds & ContestFlags;

/** The majority in two bits, six flags, then the turnout quorum. Decoding omits flags that have their default. */
const thresholds: Codec<Rules> = {
  read(from) {
    const rules = u8.read(from);
    const majority = MAJORITIES[rules % 4] ?? 'most-votes';
    const unusual = FLAGS.filter((_, bit) => (rules >> (2 + bit)) % 2).map(([rule, , word]) => [rule, word]);
    return { majority, quorum_percent: u8.read(from), ...(Object.fromEntries(unusual) as Partial<Rules>) };
  },
  write(to, rules) {
    const bits = FLAGS.map(([rule, ...words]) => (words as string[]).indexOf(rules[rule] ?? words[0] ?? ''));
    const places = [MAJORITIES.indexOf(rules.majority), ...bits];
    // An unknown value becomes NaN, which `u8` refuses.
    u8.write(to, places.includes(-1) ? NaN : places.reduce((byte, place, at) => byte + (place << (at === 0 ? 0 : at + 1))));
    u8.write(to, rules.quorum_percent);
  },
};

const encodedContest = struct<Omit<DefinedContest, keyof ContestFlags | 'tie_order' | 'thresholds'> & { thresholds: Rules }>({
  title: text,
  method: names(...METHODS),
  seats: u16,
  min: u16,
  max: u16,
  allow_blank: bool,
  max_score: u16,
  thresholds,
  withdrawn: vec(u16),
  options: vec(option),
});

const contest: Codec<DefinedContest> = {
  read(from) {
    const { thresholds: { order, unranked, earlier_stages, ties_by, ...thresholds }, ...rest } = encodedContest.read(from);
    const tie_order = ties_by && rest.options.map(({ name }) => name);
    return { ...rest, thresholds, order, unranked, earlier_stages, ...(tie_order && { tie_order }) };
  },
  write(to, { order, unranked, earlier_stages, tie_order, thresholds, ...rest }) {
    if (tie_order?.some((name, place) => name !== rest.options[place]?.name)) throw new RangeError('ties are decided by another order than the list');
    const ties_by = tie_order ? 'list' : 'lot';
    encodedContest.write(to, { ...rest, thresholds: { ...thresholds, order, unranked, earlier_stages, ties_by } });
  },
};

/** A u64 that is small enough for a JavaScript number. */
const smallU64: Codec<number> = {
  read: (from) => Number(u64.read(from)),
  write: (to, value) => u64.write(to, BigInt(value)),
};

const secrecy: Codec<'open' | Trustees> = enumeration<'open' | Trustees>(
  [
    constant('open'),
    struct<Trustees>({
      threshold: u16,
      min_ballots: smallU64,
      trustees: vec(struct<Trustees['trustees'][number]>({ name: text, key: fixed(32) })),
    }),
  ],
  (value) => (value === 'open' ? 0 : 1),
);

type EncodedDefinition = Omit<Definition, 'secrecy' | 'sealing'> & { secrecy: 'open' | Trustees };

const encodedDefinition: Codec<EncodedDefinition> = struct<EncodedDefinition>({
  id: fixed(16),
  title: text,
  description: text,
  contests: vec(contest),
  start_date: time,
  end_date: time,
  timing: names<string>(...TIMINGS),
  revote: names<string>(...REVOTES),
  secrecy,
  results: names<string>(...VISIBILITIES),
  registrar: fixed(32),
  created_by: text,
});

/** The encoding nests the trustees in `secrecy`; the API has them in `sealing`. */
export const definition: Codec<Definition> = {
  read(from) {
    const { secrecy, ...defined } = encodedDefinition.read(from);
    return secrecy === 'open' ? { ...defined, secrecy } : { ...defined, secrecy: 'sealed', sealing: secrecy };
  },
  write(to, { secrecy, sealing, ...defined }) {
    if (secrecy !== (sealing ? 'sealed' : 'open')) throw new RangeError('trustees and the rule of secrecy contradict each other');
    encodedDefinition.write(to, { ...defined, secrecy: sealing ?? 'open' });
  },
};

const openCharter = /* @__PURE__ */ struct<{ defined: Definition; statutes: Statutes }>({ defined: definition, statutes: statutesCodec });

/** Returns the context of an election without terms for its key, or null if this version cannot encode the definition. */
export async function contextOf(defined: ShownDefinition, chain: string): Promise<string | null> {
  try {
    const statutes = statutesOf(defined);
    const definitionDigest = await (hasStatutes(statutes)
      ? digest('voting/election/v2', openCharter, { defined, statutes })
      : digest('voting/election/v1', definition, defined));
    return await digestParts('voting/election-context/v1', unhex(chain), unhex(definitionDigest));
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}
