/**
 * Holds the wizard's draft, and saves unedited fields exactly as they were stored. It detects concurrent changes by the draft's
 * `context` and merges them; if both sides changed the same part, the user chooses. The user must review others' changes before
 * publishing, and confirm a save that would abort the key ceremony. Nothing is saved after publication or cancellation.
 */
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { Election, NewElection } from 'voting-sdk/api/types';
import { partnerOf } from 'voting-sdk/api/partner';
import { problemFrom } from 'voting-sdk/api/problem';
import type { KeyTerms } from '../../services/secrecy';
import { setMembersOnly } from '../../services/visibility';
import { localZone } from '../../ui/format';
import { hasAudiences, hasSameAudiences, type StoredElection } from './audience';
import { draftIssues, type Issue } from './checklist';
import { draftCreator } from './creation';
import { draftFrom, draftFromTemplate, editedPhase, isSame, newDraft, replacing, toApi } from './draft';
import { usualTerms, withTerms } from './keyTerms';
import type { Draft, QuestionDraft } from './model';
import { getStoredElection, publishDraft, replaceElection, weighedQuery, withAudiences } from './service';
import { changedByBoth, merge, type Part, type Sides } from './merge';
import { asTemplate } from './template';
import { sealingDraft, withNewKeys, type DefaultTrustees } from './trustees';
import { useTrusteeKeys } from './useTrusteeKeys';
import { forgetSecrecyPreference, withSecrecyPreference } from './secrecyPreference';

/** Another organiser's change that the user must review. */
export interface Conflict {
  /** The server's current version, which may no longer be a draft. */
  election: StoredElection;
  theirs: Draft;
  /** The parts that both sides changed. */
  parts: Part[];
}

export interface DraftState {
  draft: Draft;
  /** The default trustees. */
  office: DefaultTrustees;
  /** The name of the partner that can guard the draft, or else of the one that it names. */
  partner: string | undefined;
  change: (changes: Partial<Draft>) => void;
  /** Changes a question as it is by then. An upload may end after its question was edited or moved. */
  changeQuestion: (key: string, changes: (question: QuestionDraft) => Partial<QuestionDraft>) => void;
  /** Whether the first save hides the election from outsiders. Later changes of that do not go through the draft. */
  startsHidden: boolean;
  setStartsHidden: (startsHidden: boolean) => void;
  /** The issues that prevent saving. */
  issues: Issue[];
  /** Whether there are unsaved changes. */
  isDirty: boolean;
  /** The last known version on the server. */
  saved: StoredElection | null;
  busy: boolean;
  problem: unknown;
  /** Saves the changes if they are valid. Returns the draft's id, or null if it was never saved. Throws on failure. */
  save: () => Promise<string | null>;
  /** Saves and publishes. Returns false if the draft is invalid or another organiser has changed it. */
  publish: () => Promise<boolean>;
  /** Saves the draft with the trustees and the key of an earlier election or, for null, with a key of its own. */
  takeKeyOf: (earlier: Election | null) => Promise<void>;
  conflict: Conflict | null;
  /** Saves the merged draft. `preferred` wins conflicts. */
  settle: (preferred: 'mine' | 'theirs') => Promise<void>;
  /** Closes the conflict dialog without saving. */
  leaveOpen: () => void;
  /** Leaves the wizard for the published or cancelled election. */
  follow: () => void;
}

class ConflictError extends Error {
  constructor(readonly by: Conflict) {
    super('somebody else was faster');
  }
}

/** Somebody else has changed who may answer a question. */
class AudienceChanged extends Error {}

/** Whether a request failed because the election changed on the server. */
const isConflict = (error: unknown): boolean => error instanceof AudienceChanged || ['changed_meanwhile', 'wrong_phase'].includes(problemFrom(error).code);

/** The most save attempts while others keep changing the draft. */
const MAX_SAVE_ATTEMPTS = 5;

/** Returns the initial draft: the saved one, a copy of the template, or an empty one. */
function firstDraft(election: StoredElection | null, office: DefaultTrustees, template: StoredElection | null, partner?: string): Draft {
  const zone = localZone();
  if (election) return withSecrecyPreference(election, draftFrom(election, zone, office));
  return template ? draftFromTemplate(asTemplate(template), zone, Date.now(), office) : newDraft(zone, Date.now(), office, partner);
}

/** Manages a draft. The callback runs when a save has merged another organiser's changes. `partner` names this server's, if it has one. */
export function useDraft(election: StoredElection | null, office: DefaultTrustees, onMerged?: () => void, template: StoredElection | null = null, partner?: string): DraftState {
  const queries = useQueryClient();
  /** The last known version on the server. A save succeeds only if it is still current. */
  const [base, setBase] = useState(election);
  const [draft, setDraft] = useState(() => firstDraft(election, office, template, partner));
  const [known, setKnown] = useState(() => (election ? { ...draft, secrecy: draftFrom(election, draft.zone).secrecy } : draft));
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<unknown>(null);
  const [conflict, setConflict] = useState<Conflict | null>(null);
  const [createOnce] = useState(draftCreator);
  const [startsHidden, setStartsHidden] = useState(true);
  const create = async (body: NewElection): Promise<Election> => {
    const created = await createOnce(body);
    await setMembersOnly(created.id, startsHidden);
    return created;
  };
  const issues = draftIssues(draft, Date.now());
  const isDirty = !isSame(draft, known);

  useTrusteeKeys(base, busy, (polled) => {
    const newest = { ...polled, audiences: base?.audiences, ruleGroups: base?.ruleGroups };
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
    setConflict(null);
    setBusy(true);
    try {
      return await task();
    } catch (error) {
      if (error instanceof ConflictError) setConflict(error.by);
      else setProblem(error);
      throw error;
    } finally {
      setBusy(false);
    }
  };

  const draftOf = (from: StoredElection): Draft => draftFrom(from, draft.zone, office);
  const sidesOf = (theirs: StoredElection): Sides => ({ known, mine: draft, before: base ? draftOf(base) : known, theirs: draftOf(theirs) });

  const rebase = (answer: StoredElection): void => {
    setBase(answer);
    queries.setQueryData(['election', answer.id], answer);
  };

  /** Adopts the server's version as the new base, and keeps the input typed meanwhile. */
  const adopt = (answer: StoredElection, submitted: Draft): void => {
    rebase(answer);
    setKnown(submitted);
    if (submitted !== draft) setDraft((now) => merge({ known: draft, mine: now, before: draft, theirs: submitted }, 'mine'));
    forgetSecrecyPreference(answer.id);
    void queries.invalidateQueries({ queryKey: ['elections'] });
    // Whether weights reveal votes depends on who may answer each question.
    void queries.invalidateQueries({ queryKey: weighedQuery(answer.id).queryKey });
  };

  /** Fetches the current election after a conflict. Rethrows any other error. */
  const newestAfter = async (error: unknown, id: string): Promise<StoredElection> => {
    if (!isConflict(error)) throw error;
    return getStoredElection(id);
  };

  /** Builds the error that reports a conflict with `newest`. */
  const conflictWith = (newest: StoredElection): ConflictError => {
    const sides = sidesOf(newest);
    return new ConflictError({ election: newest, theirs: sides.theirs, parts: changedByBoth(sides) });
  };

  /** Looks for what the context does not reveal: a key ceremony, which saving would abort, and changed rules of audiences. */
  const checkUnseen = async (last: StoredElection | null): Promise<void> => {
    const mayBegin = last?.phase === 'draft' && last.sealing !== undefined;
    if (last === null || !(mayBegin || hasAudiences(last))) return;
    const newest = await getStoredElection(last.id);
    if (mayBegin && editedPhase(newest) === 'ready') throw conflictWith(newest);
    if (!hasSameAudiences(last, newest)) throw new AudienceChanged();
  };

  /** Publishes exactly the version that the user has seen. */
  const publishSeen = async (seen: StoredElection): Promise<void> => {
    if (!hasSameAudiences(seen, await withAudiences(seen))) throw new AudienceChanged();
    try {
      await publishDraft(seen);
    } catch (error) {
      // An announcement that stops halfway has put the partner's key into the draft. That is not another organiser's change.
      const newest = draft.secrecy === 'partner' && !isConflict(error) && (await getStoredElection(seen.id).catch(() => null));
      if (newest && editedPhase(newest) === 'draft' && isSame(draftOf(seen), draftOf(newest))) rebase(newest);
      throw error;
    }
  };

  /** Saves a draft, merging concurrent changes unless they conflict. */
  const put = async (over: StoredElection | null, submitted: Draft, keyTerms?: KeyTerms): Promise<{ saved: StoredElection; isMerged: boolean }> => {
    for (let [last, next, tries] = [over, submitted, 1]; ; tries++) {
      try {
        await checkUnseen(last);
        const body = toApi(next);
        const saved = await withAudiences(await (last === null ? create(body) : replaceElection(last.id, replacing(last, body), last.context)));
        const terms = keyTerms ?? usualTerms(last, saved);
        // The draft is saved even if its terms are refused.
        adopt(saved, next);
        const settled = terms ? await withTerms(saved, terms) : saved;
        if (settled !== saved) rebase(settled);
        return { saved: settled, isMerged: tries > 1 };
      } catch (error) {
        if (last === null || tries === MAX_SAVE_ATTEMPTS) throw error;
        last = await newestAfter(error, last.id);
        const conflictError = conflictWith(last);
        if (conflictError.by.parts.length > 0 || editedPhase(last) !== 'draft') throw conflictError;
        next = merge(sidesOf(last), 'mine');
      }
    }
  };

  return {
    draft,
    office,
    partner: partner ?? draft.partner,
    change: (changes) => setDraft((before) => ({ ...before, ...changes })),
    changeQuestion: (key, changes) =>
      setDraft((before) => ({ ...before, questions: before.questions.map((one) => (one.key === key ? { ...one, ...changes(one) } : one)) })),
    startsHidden,
    setStartsHidden,
    issues,
    isDirty,
    saved: base,
    busy,
    problem,
    save: async () => {
      setProblem(null);
      if (issues.length > 0 || (base !== null && !isDirty)) return base?.id ?? null;
      const { saved, isMerged } = await attempt(() => put(base, draft));
      if (isMerged) onMerged?.();
      return saved.id;
    },
    publish: async () => {
      if (issues.length > 0) return false;
      /** The user must review others' changes before publishing. */
      const requireReview = (theirs: StoredElection): never => {
        throw new ConflictError({ election: theirs, theirs: draftOf(theirs), parts: [] });
      };
      try {
        await attempt(async () => {
          // The user has seen the name of the present partner, which saving puts into the draft.
          const hasFormerPartner = draft.secrecy === 'partner' && partner !== undefined && partnerOf(base?.sealing)?.name !== partner;
          const { saved, isMerged } = base === null || isDirty || hasFormerPartner ? await put(base, draft) : { saved: base, isMerged: false };
          if (isMerged) requireReview(saved);
          await publishSeen(saved).catch(async (error: unknown) => requireReview(await newestAfter(error, saved.id)));
        });
        return true;
      } catch (error) {
        if (error instanceof ConflictError) return false;
        throw error;
      }
    },
    takeKeyOf: (earlier) =>
      attempt(async () => {
        if (earlier === null) await put(base, draft, { short_ceremony: true });
        else await put(base, { ...draft, ...sealingDraft(earlier.sealing) }, { key_of: earlier.id });
      }),
    conflict,
    settle: (preferred) =>
      attempt(async () => {
        if (conflict === null) return;
        const submitted = merge(sidesOf(conflict.election), preferred);
        if (isSame(submitted, conflict.theirs)) adopt(conflict.election, submitted);
        else await put(conflict.election, submitted);
      }),
    leaveOpen: () => setConflict(null),
    follow: () => {
      // The wizard redirects once it sees that the election is no longer a draft.
      if (conflict) queries.setQueryData(['draft', conflict.election.id], conflict.election);
    },
  };
}
