/** Holds the wizard's draft, saves it, and handles concurrent edits. */
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { Election } from '../../api/types';
import { problemFrom } from '../../api/problem';
import { createElection, getElectionDetails } from '../../services/elections';
import { localZone } from '../../ui/format';
import { draftIssues, type Issue } from './checklist';
import { draftFrom, draftLike, isSame, newDraft, toApi } from './draft';
import type { Draft } from './model';
import { publishElection, replaceElection } from './service';
import { changedByBoth, together, type Part, type Sides } from './together';
import { withNewKeys, type Office } from './trustees';
import { useTrusteeKeys } from './useTrusteeKeys';
import { keepWish, withWish } from './wish';

/** Another organiser's change that the user must review. */
export interface Overtaking {
  /** The server's current version, which may no longer be a draft. */
  election: Election;
  theirs: Draft;
  /** The parts that both sides changed. */
  parts: Part[];
}

export interface DraftState {
  draft: Draft;
  /** The default trustees. */
  office: Office;
  change: (news: Partial<Draft>) => void;
  /** The issues that prevent saving. */
  issues: Issue[];
  /** Whether there are unsaved changes. */
  isDirty: boolean;
  /** The last known version on the server. */
  saved: Election | null;
  busy: boolean;
  problem: unknown;
  /** Saves the changes if they are valid. Returns the draft's id, or null if it was never saved. Throws on failure. */
  save: () => Promise<string | null>;
  /** Saves and publishes. Returns false if the draft is invalid or another organiser has changed it. */
  publish: () => Promise<boolean>;
  overtaking: Overtaking | null;
  /** Saves the merged draft. `preferred` wins conflicts. */
  settle: (preferred: 'mine' | 'theirs') => Promise<void>;
  /** Closes the conflict dialog without saving. */
  leaveOpen: () => void;
  /** Leaves the wizard for the published or cancelled election. */
  follow: () => void;
}

class Overtaken extends Error {
  constructor(readonly by: Overtaking) {
    super('somebody else was faster');
  }
}

/** Whether a request failed because the election changed on the server. */
const isOvertaking = (error: unknown): boolean => ['changed_meanwhile', 'wrong_phase'].includes(problemFrom(error).code);

/** The most save attempts while others keep changing the draft. */
const TRIES = 5;

/** Returns the initial draft: the saved one, a copy of the template, or an empty one. */
function firstDraft(election: Election | null, office: Office, template: Election | null): Draft {
  const zone = localZone();
  if (election) return withWish(election, draftFrom(election, zone, office));
  return template ? draftLike(template, zone, Date.now(), office) : newDraft(zone, Date.now(), office);
}

/** Manages a draft. The callback runs when a save has merged another organiser's changes. */
export function useDraft(election: Election | null, office: Office, onJoined?: () => void, template: Election | null = null): DraftState {
  const queries = useQueryClient();
  /** The last known version on the server. A save succeeds only if it is still current. */
  const [base, setBase] = useState(election);
  const [draft, setDraft] = useState(() => firstDraft(election, office, template));
  const [known, setKnown] = useState(draft);
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<unknown>(null);
  const [overtaking, setOvertaking] = useState<Overtaking | null>(null);
  const issues = draftIssues(draft, Date.now());
  const isDirty = !isSame(draft, known);

  useTrusteeKeys(base, busy, (newest) => {
    const theirs = draftOf(newest);
    const before = base === null ? known : draftOf(base);
    // Adopt new trustee keys silently. Any other change waits for the next save.
    if (!isSame(withNewKeys(before, { before, theirs }), theirs)) return;
    const sides = { before: known, theirs };
    setBase(newest);
    setKnown(withNewKeys(known, sides));
    setDraft((now) => withNewKeys(now, sides));
  });

  const attempt = async <T>(task: () => Promise<T>): Promise<T> => {
    setProblem(null);
    setOvertaking(null);
    setBusy(true);
    try {
      return await task();
    } catch (error) {
      if (error instanceof Overtaken) setOvertaking(error.by);
      else setProblem(error);
      throw error;
    } finally {
      setBusy(false);
    }
  };

  const draftOf = (from: Election): Draft => draftFrom(from, draft.zone, office);
  const sidesOf = (theirs: Election): Sides => ({ known, mine: draft, before: base ? draftOf(base) : known, theirs: draftOf(theirs) });

  /** Adopts the server's version as the new base, and keeps the input typed meanwhile. */
  const goOn = (answer: Election, said: Draft): void => {
    setBase(answer);
    setKnown(said);
    if (said !== draft) setDraft((now) => together({ known: draft, mine: now, before: draft, theirs: said }, 'mine'));
    keepWish(answer, said);
    queries.setQueryData(['election', answer.id], answer);
    void queries.invalidateQueries({ queryKey: ['elections'] });
  };

  /** Fetches the current election after a conflict. Rethrows any other error. */
  const newestAfter = async (error: unknown, id: string): Promise<Election> => {
    if (!isOvertaking(error)) throw error;
    return getElectionDetails(id);
  };

  /** Builds the error that reports a conflict with `newest`. */
  const overtakenBy = (newest: Election): Overtaken => {
    const sides = sidesOf(newest);
    return new Overtaken({ election: newest, theirs: sides.theirs, parts: changedByBoth(sides) });
  };

  /** Saving would abort a key ceremony that someone else has started, and the context does not reveal one. */
  const checkCeremony = async (last: Election | null): Promise<void> => {
    if (last?.phase !== 'draft' || !last.sealing) return;
    const newest = await getElectionDetails(last.id);
    if (newest.phase === 'ready') throw overtakenBy(newest);
  };

  /** Saves a draft, merging concurrent changes unless they conflict. */
  const put = async (over: Election | null, said: Draft): Promise<{ saved: Election; isJoined: boolean }> => {
    for (let [last, next, tries] = [over, said, 1]; ; tries++) {
      try {
        await checkCeremony(last);
        const body = toApi(next);
        const saved = await (last === null ? createElection(body) : replaceElection(last.id, body, last.context));
        goOn(saved, next);
        return { saved, isJoined: tries > 1 };
      } catch (error) {
        if (last === null || tries === TRIES) throw error;
        last = await newestAfter(error, last.id);
        const overtaken = overtakenBy(last);
        if (overtaken.by.parts.length > 0 || last.phase !== 'draft') throw overtaken;
        next = together(sidesOf(last), 'mine');
      }
    }
  };

  return {
    draft,
    office,
    change: (news) => setDraft((before) => ({ ...before, ...news })),
    issues,
    isDirty,
    saved: base,
    busy,
    problem,
    save: async () => {
      setProblem(null);
      if (issues.length > 0 || (base !== null && !isDirty)) return base?.id ?? null;
      const { saved, isJoined } = await attempt(() => put(base, draft));
      if (isJoined) onJoined?.();
      return saved.id;
    },
    publish: async () => {
      if (issues.length > 0) return false;
      /** The user must review others' changes before publishing. */
      const lookFirst = (theirs: Election): never => {
        throw new Overtaken({ election: theirs, theirs: draftOf(theirs), parts: [] });
      };
      try {
        await attempt(async () => {
          const { saved, isJoined } = base === null || isDirty ? await put(base, draft) : { saved: base, isJoined: false };
          if (isJoined) lookFirst(saved);
          await publishElection(saved.id, saved.context).catch(async (error: unknown) => lookFirst(await newestAfter(error, saved.id)));
        });
        return true;
      } catch (error) {
        if (error instanceof Overtaken) return false;
        throw error;
      }
    },
    overtaking,
    settle: (preferred) =>
      attempt(async () => {
        if (overtaking === null) return;
        const said = together(sidesOf(overtaking.election), preferred);
        if (isSame(said, overtaking.theirs)) goOn(overtaking.election, said);
        else await put(overtaking.election, said);
      }),
    leaveOpen: () => setOvertaking(null),
    follow: () => {
      // The wizard redirects once it sees that the election is no longer a draft.
      if (overtaking) queries.setQueryData(['draft', overtaking.election.id], overtaking.election);
    },
  };
}
