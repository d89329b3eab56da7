/** What follows from a list of nominations. */
import type { Nomination, NominationList, NominationNeeds } from './service';

export const isMotion = ({ post }: Pick<Nomination, 'post'>): boolean => post === undefined;

/** The value of `{kind, select, …}` in the texts. */
export const kindOf = (nomination: Pick<Nomination, 'post'>): 'motion' | 'candidate' =>
  isMotion(nomination) ? 'motion' : 'candidate';

/** Whether it will not be on the ballot, unless somebody changes their mind. */
export const hasEnded = ({ status }: Nomination): boolean => ['refused', 'declined', 'withdrawn', 'lapsed'].includes(status);

/** Whether members can still do something. */
export const isOpen = ({ stage }: NominationList): boolean => stage === 'proposing' || stage === 'supporting';

const NOTHING: NominationNeeds = { supporters: 0, word_limit: 0, may_propose: false, may_stand: false };

export const needsOf = (list: NominationList, nomination: Pick<Nomination, 'post'>): NominationNeeds =>
  (isMotion(nomination) ? list.for_motions : list.for_candidates) ?? NOTHING;

/** Returns how many supporters it still needs. */
export const lackOf = (list: NominationList, nomination: Nomination): number =>
  Math.max(0, needsOf(list, nomination).supporters - nomination.support);

/** A post, or the motions. */
export interface Part {
  /** The post's number. */
  post?: number;
  title?: string;
  seats?: number;
  nominations: Nomination[];
}

export function partsOf({ posts, for_motions: motions, nominations }: NominationList): Part[] {
  const ofPost = (post?: number): Nomination[] => nominations.filter((nomination) => nomination.post === post);
  const parts: Part[] = posts.map(({ number, title, seats }) => ({ post: number, title, seats, nominations: ofPost(number) }));
  return motions || ofPost().length > 0 ? [...parts, { nominations: ofPost() }] : parts;
}

/** Counts as the gateway does: white space separates words. */
export const countWords = (text: string): number => text.split(/[\s\u0085]+/).filter(Boolean).length;

/** Returns the labels for which a post reserves seats, such as `gender=woman`. */
export const reservedFor = (list: NominationList, post: number | undefined): string[] =>
  list.posts.find(({ number }) => number === post)?.reserved_for ?? [];

export function partsOfLabel(seat: string): { label: string; value: string } {
  const [label = '', ...rest] = seat.split('=');
  return { label, value: rest.join('=') };
}

/** Spells `gender=woman` as the ballot does. */
export function wordsOfLabel(seat: string): string {
  const { label, value } = partsOfLabel(seat);
  return `${label}: ${value}`;
}

/** Adds a reserved seat to a choice, or takes it out. A candidate has only one value of each label. */
export function withSeat(chosen: string[], seat: string, isChosen: boolean): string[] {
  const others = chosen.filter((other) => partsOfLabel(other).label !== partsOfLabel(seat).label);
  return isChosen ? [...others, seat] : others;
}
