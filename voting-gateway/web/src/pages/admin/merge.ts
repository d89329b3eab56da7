/** Three-way merge of two organisers' concurrent changes to a draft. */
import { proxiesOf, requestOf, secrecyOf, toApi } from './draft';
import type { Draft, QuestionDraft } from './model';
import { utcOf } from './moment';
import { withNewKeys } from './trustees';

/** The groups of fields that merge as a unit. */
const FIELDS = {
  title: ['title'],
  description: ['description'],
  questions: ['questions'],
  dates: ['opens', 'closes', 'timing'],
  secrecy: ['secrecy', 'partner', 'trustees', 'threshold', 'minBallots'],
  results: ['results'],
  revote: ['revote'],
  paper: ['paper'],
  proxies: ['proxies'],
  striking: ['striking'],
  languages: ['languages'],
} as const satisfies Record<string, readonly (keyof Draft)[]>;

export type Part = keyof typeof FIELDS;
const PARTS = Object.keys(FIELDS) as Part[];

/** The local and remote versions of a draft, each with its base. */
export interface Sides {
  /** The base of `mine`. */
  known: Draft;
  mine: Draft;
  /** The base of `theirs`. It differs from `known` because the server stores only the API's fields. */
  before: Draft;
  theirs: Draft;
}

type Preferred = 'mine' | 'theirs';

/** Returns a normalized form of a part, for comparing. */
function normalized(part: Part, draft: Draft): string {
  switch (part) {
    case 'title':
    case 'description':
      return draft[part].trim();
    case 'questions':
      return JSON.stringify(draft.questions.map(requestOf));
    case 'dates':
      return JSON.stringify([utcOf(draft.opens, draft.zone), utcOf(draft.closes, draft.zone), draft.timing]);
    case 'secrecy':
      return JSON.stringify(secrecyOf(draft));
    case 'paper':
      return draft.paper ?? '';
    case 'proxies':
      return JSON.stringify(proxiesOf(draft) ?? null);
    case 'striking':
      return String(draft.striking);
    case 'languages':
      return JSON.stringify(toApi(draft).languages ?? null);
    default:
      return draft[part];
  }
}

const differs = (part: Part, a: Draft, b: Draft): boolean => normalized(part, a) !== normalized(part, b);

/** Merges the questions. Returns null if either side removed one, or both changed the same one. */
function mergeQuestions({ known, mine, before, theirs }: Sides): QuestionDraft[] | null {
  const count = known.questions.length;
  if (mine.questions.length < count || theirs.questions.length < count) return null;
  const isChanged = (a: Draft, b: Draft, place: number): boolean => {
    const [one, other] = [a.questions[place], b.questions[place]];
    return JSON.stringify(one && requestOf(one)) !== JSON.stringify(other && requestOf(other));
  };
  const places = known.questions.map((_, place) => ({ isMine: isChanged(known, mine, place), isTheirs: isChanged(before, theirs, place) }));
  if (places.some(({ isMine, isTheirs }) => isMine && isTheirs)) return null;
  const common = places.flatMap(({ isTheirs }, place) => (isTheirs ? theirs : mine).questions[place] ?? []);
  return [...common, ...theirs.questions.slice(count), ...mine.questions.slice(count)];
}

/** Returns which side changed a part. No change and identical changes count as `mine`. */
function changedSide(part: Part, sides: Sides): 'mine' | 'theirs' | 'both' {
  const { known, mine, before, theirs } = sides;
  if (!differs(part, before, theirs)) return 'mine';
  if (!differs(part, known, mine)) return 'theirs';
  return differs(part, mine, theirs) ? 'both' : 'mine';
}

/** Returns the parts that conflict. */
export const changedByBoth = (sides: Sides): Part[] =>
  PARTS.filter((part) => changedSide(part, sides) === 'both' && !(part === 'questions' && mergeQuestions(sides)));

/** Merges both sides. `preferred` wins conflicts. */
export function merge(sides: Sides, preferred: Preferred): Draft {
  const taken = PARTS.map((part) => {
    const changes = changedSide(part, sides);
    const questions = part === 'questions' && changes === 'both' && mergeQuestions(sides);
    if (questions) return { questions };
    const from = sides[changes === 'both' ? preferred : changes];
    return Object.fromEntries(FIELDS[part].map((field) => [field, from[field]]));
  });
  return withNewKeys(Object.assign({}, sides.mine, ...taken) as Draft, sides);
}
