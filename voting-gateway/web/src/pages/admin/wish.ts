/**
 * Remembers in this browser that a draft should be sealed, while the API cannot store that because trustees are missing. If this
 * is lost, the checklist and the publish dialog show that ballots are open.
 */
import type { Election } from '../../api/types';
import { browserStorage } from '../../storage';
import { whyOpen } from './draft';
import type { Draft } from './model';
import { trusteesOf } from './trustees';

/** The preference applies to one version of a draft: another organiser's change overrides it. */
type Saved = Pick<Election, 'id' | 'context'>;

const keyOf = (id: string): string => `voting.sealed.${id}`;
/** Earlier versions stored this value instead of the context. */
const ANY = '1';

/** Stores the preference if the saved draft cannot express it, and removes it otherwise. */
export function keepWish({ id, context }: Saved, draft: Draft): void {
  const isUntold = draft.secrecy === 'sealed' && (trusteesOf(draft).length === 0 || whyOpen(draft) !== null);
  if (isUntold) browserStorage.set(keyOf(id), context);
  else browserStorage.remove(keyOf(id));
}

export function withWish({ id, context }: Saved, draft: Draft): Draft {
  const wished = browserStorage.get(keyOf(id));
  return wished === context || wished === ANY ? { ...draft, secrecy: 'sealed' } : draft;
}
