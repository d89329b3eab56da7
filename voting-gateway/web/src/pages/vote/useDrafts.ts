import { useState } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { dropDraft, storeDraft, loadDraft } from '../../services/drafts';
import { EMPTY, type Draft } from './selection';

interface StoredDrafts {
  /** Identifies the contests. The drafts are discarded if those change. */
  of: string;
  drafts: Draft[];
  /** Number of questions completed. */
  reached: number;
}

interface Drafts {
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
  const [stored, setStored] = useState<StoredDrafts>(() => {
    const before = loadDraft(accountId, id) as StoredDrafts | null;
    return before?.of === of ? before : { of, drafts: contests.map(() => EMPTY), reached: 0 };
  });
  const withDraft = (place: number, draft: Draft): Draft[] => stored.drafts.map((old, index) => (index === place ? draft : old));
  const update = (next: StoredDrafts): void => {
    setStored(next);
    storeDraft(accountId, id, next);
  };
  return {
    reached: stored.reached,
    draftOf: (place) => stored.drafts[place] ?? EMPTY,
    change: (place, draft) => update({ ...stored, drafts: withDraft(place, draft) }),
    pass: (place, draft) => update({ ...stored, drafts: withDraft(place, draft), reached: Math.max(stored.reached, place + 1) }),
    forget: () => {
      setStored({ ...stored, drafts: contests.map(() => EMPTY), reached: 0 });
      dropDraft(accountId, id);
    },
  };
}
