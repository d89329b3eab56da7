/** The encoding of a contest's own rules (docs/SPEC.md, section 30). Decoding gives the API's JSON, without the keys that have their default. */
import { bool, type Codec, constant, enumeration, hex, names, opt, struct, text, u16, u32, vec } from '../ballot/codec.js';
import { type BarTerms, barOf, termsOfBar } from './bar.js';
import type { Bar, Bylaws, Condition, Labelled, Limit, Lists, TieStep } from './types.js';

/** A value that is left out if it equals `usual`. */
const unless = <T>(codec: Codec<T>, usual: NoInfer<T>): Codec<T | undefined> => ({
  read(from) {
    const value = codec.read(from);
    return JSON.stringify(value) === JSON.stringify(usual) ? undefined : value;
  },
  write: (to, value) => codec.write(to, value ?? usual),
});

const optional = <T>(codec: Codec<T>) => unless(opt(codec), null) as Codec<T | undefined>;
const list = <T>(item: Codec<T>) => unless(vec(item), []);
/** The first name is the default. */
const choice = <T extends string>(usual: T, ...others: T[]) => unless(names(usual, ...others), usual);
const flag = unless(bool, false);
const count = unless(u16, 0);

/** Like `struct`, but without the keys that are left out. */
function sparse<T extends object>(fields: { [K in keyof Required<T>]: Codec<T[K]> }): Codec<T> {
  const { read, write } = struct<T>(fields);
  return { read: (from) => Object.fromEntries(Object.entries(read(from)).filter(([, value]) => value !== undefined)) as T, write };
}

/** Keys ascend by their UTF-8 bytes, which is not how JavaScript compares texts. */
function byName<T>(value: Codec<T>): Codec<Record<string, T>> {
  const entries = vec(struct<{ key: string; value: T }>({ key: text, value }));
  const bytesOf = ({ key }: { key: string }): string => hex(new TextEncoder().encode(key));
  return {
    read: (from) => Object.fromEntries(entries.read(from).map(({ key, value }) => [key, value])),
    write(to, record) {
      const all = Object.entries(record).map(([key, value]) => ({ key, value }));
      all.sort((one, other) => (bytesOf(one) < bytesOf(other) ? -1 : 1));
      entries.write(to, all);
    },
  };
}

const barTerms = struct<BarTerms>({ comparison: names('more than', 'at least'), numerator: u32, denominator: opt(u32) });
const bar: Codec<Bar> = { read: (from) => barOf(barTerms.read(from)), write: (to, value) => barTerms.write(to, termsOfBar(value)) };

const condition = sparse<Condition>({
  measure: names('turnout', 'valid-ballots', 'attendance', 'votes', 'above-default'),
  needs: bar,
  of: optional(names('cast', 'with-abstentions', 'entitled', 'present', 'for-and-against', 'root-of-entitled')),
  among: optional(text),
  by: optional(names('heads', 'weight')),
  only: list(text),
  except: list(text),
});

const lists = sparse<Lists>({
  label: { read: text.read, write: (to, label = 'list') => text.write(to, label) },
  average: flag,
  order: choice('listed', 'votes', 'promote', 'demote'),
  bar: optional(bar),
  if_exhausted: choice('pass-on', 'vacant'),
});

const limit = sparse<Limit>({
  label: text,
  value: optional(text),
  at_least: count,
  at_most: optional(u16),
  held: unless(byName(u16), {}),
  if_too_few: choice('lapse', 'vacant'),
});

/** The step that names a label has null here. */
const STEPS = [
  'earlier-stages',
  'first-stages',
  'more-votes',
  'beats-more',
  null,
  'listed',
  'lot',
  'fail',
  'person',
  'drawn-order',
] as const;
const tieStep = enumeration<TieStep>(
  STEPS.map((step) => (step ? constant(step) : struct({ lowest: text }))),
  (step) => STEPS.indexOf(typeof step === 'string' ? step : null),
);

const labels = byName(text);
const labelled: Codec<Labelled> = {
  read: (from) => ({ name: text.read(from), ...labels.read(from) }),
  write(to, { name, ...others }) {
    text.write(to, name);
    labels.write(to, others);
  },
};

export const bylawsCodec: Codec<Bylaws> = sparse<Bylaws>({
  ballot: choice('usual', 'yes-no', 'yes-no-by-share', 'people', 'strike-outs'),
  total_points: optional(u16),
  conditions: list(condition),
  default_option: optional(text),
  method: optional(names('ers97', 'debian', 'largest-remainder', 'dhondt', 'sainte-lague')),
  quota: choice('hare', 'droop', 'hagenbach-bischoff'),
  lists: optional(lists),
  limits: list(limit),
  stv_limits: optional(names('move-up', 'recount')),
  one_office: flag,
  named_seats: list(struct({ name: text, seats: u16 })),
  substitutes: count,
  allows_vacancies: flag,
  ties: list(tieStep),
  candidates: list(labelled),
});
