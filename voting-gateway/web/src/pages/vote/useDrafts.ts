import { useState } from 'react';
import type { Election } from '../../api/types';
import { dropDraft, keepDraft, keptDraft } from '../../services/drafts';
import { EMPTY, type Draft } from './selection';

interface Kept {
  /** Identifies the contests. The drafts are discarded if those change. */
  of: string;
  drafts: Draft[];
  /** Number of questions completed. */
  reached: number;
}

export interface Drafts {
  reached: number;
  draftOf: (place: number) => Draft;
  change: (place: number, draft: Draft) => void;
  /** Stores an answer and marks its question as completed. */
  pass: (place: number, draft: Draft) => void;
  /** Erases the choices once the ballot is cast. */
  forget: () => void;
}

/** Holds the voter's choices in an election. */
export function useDrafts(accountId: string, { id, context, contests }: Election): Drafts {
  const of = `${context} ${JSON.stringify(contests.map(({ withdrawn }) => withdrawn))}`;
  const [kept, setKept] = useState<Kept>(() => {
    const before = keptDraft(accountId, id) as Kept | null;
    return before?.of === of ? before : { of, drafts: contests.map(() => EMPTY), reached: 0 };
  });
  const withDraft = (place: number, draft: Draft): Draft[] => kept.drafts.map((old, index) => (index === place ? draft : old));
  const update = (next: Kept): void => {
    setKept(next);
    keepDraft(accountId, id, next);
  };
  return {
    reached: kept.reached,
    draftOf: (place) => kept.drafts[place] ?? EMPTY,
    change: (place, draft) => update({ ...kept, drafts: withDraft(place, draft) }),
    pass: (place, draft) => update({ ...kept, drafts: withDraft(place, draft), reached: Math.max(kept.reached, place + 1) }),
    forget: () => {
      setKept({ ...kept, drafts: [] });
      dropDraft(accountId, id);
    },
  };
}
