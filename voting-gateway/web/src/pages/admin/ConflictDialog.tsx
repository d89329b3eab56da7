import { useTranslations } from 'use-intl';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { editedPhase, isChangeable } from './draft';
import type { Draft } from './model';
import type { Part } from './merge';
import type { DraftState, Conflict } from './useDraft';

/** Lets the user resolve a conflict with another organiser's change. */
export function ConflictDialog({ state }: { state: DraftState }) {
  const t = useTranslations('admin.overtaken');
  const { conflict, leaveOpen } = state;
  const phase = conflict ? editedPhase(conflict.election) : 'draft';
  const Body = !isChangeable({ phase }) ? NoLongerDraft : conflict?.parts.length ? ChangedByBoth : phase === 'ready' ? CeremonyStarted : UnreviewedChanges;
  return (
    <Dialog open={conflict !== null} title={t('title', { phase })} onDismiss={leaveOpen}>
      {conflict && <Body state={state} conflict={conflict} />}
    </Dialog>
  );
}

interface BodyProps {
  state: DraftState;
  conflict: Conflict;
}

/** The election was published or cancelled, and can no longer be edited. */
function NoLongerDraft({ state: { isDirty, follow, leaveOpen } }: BodyProps) {
  const t = useTranslations('admin.overtaken');
  return (
    <>
      <p>{t('goneBody')}</p>
      {isDirty && <p>{t('goneYours')}</p>}
      <div className="dialog-actions">
        <Button variant="primary" onClick={follow}>
          {t('follow')}
        </Button>
        <Button onClick={leaveOpen}>{t('stay')}</Button>
      </div>
    </>
  );
}

/** Announces a successful save. The page shows any error. */
const announceAfter = (deciding: Promise<void>, message: string): void =>
  void deciding.then(
    () => announce(message),
    () => undefined,
  );

/** The key ceremony has started, and saving would abort it. */
function CeremonyStarted({ state: { settle, leaveOpen } }: BodyProps) {
  const t = useTranslations('admin.overtaken');
  return (
    <>
      <p>{t('begun')}</p>
      <div className="dialog-actions">
        <Button variant="primary" onClick={leaveOpen}>
          {t('leaveBegun')}
        </Button>
        <Button onClick={() => announceAfter(settle('mine'), t('mineSaid'))}>{t('saveAnyway')}</Button>
      </div>
    </>
  );
}

/** The user tried to publish a version that they have not seen. */
function UnreviewedChanges({ state: { settle } }: BodyProps) {
  const t = useTranslations('admin.overtaken');
  return (
    <>
      <p>{t('notPublished')}</p>
      <div className="dialog-actions">
        <Button variant="primary" onClick={() => announceAfter(settle('theirs'), t('lookSaid'))}>
          {t('look')}
        </Button>
      </div>
    </>
  );
}

function ChangedByBoth({ state: { draft, settle }, conflict: { election, theirs, parts } }: BodyProps) {
  const t = useTranslations('admin.overtaken');
  return (
    <>
      <p>{t('body')}</p>
      <ul className="issues">
        {parts.map((part) => (
          <li key={part}>
            <BothVersions part={part} mine={draft} theirs={theirs} />
          </li>
        ))}
      </ul>
      <p>{t('choice')}</p>
      {editedPhase(election) === 'ready' && <p>{t('begun')}</p>}
      <div className="dialog-actions">
        <Button variant="primary" onClick={() => announceAfter(settle('theirs'), t('theirsSaid'))}>
          {t('takeTheirs')}
        </Button>
        <Button onClick={() => announceAfter(settle('mine'), t('mineSaid'))}>{t('keepMine')}</Button>
      </div>
    </>
  );
}

/** Returns the text of a part, or null if it is not textual. */
function wordsOf(part: Part, draft: Draft): string | null {
  if (part === 'title' || part === 'description') return draft[part].trim() || '–';
  return part === 'questions' ? draft.questions.map(({ title }) => title.trim()).join(' · ') : null;
}

/** Shows both versions of a conflicting part. */
function BothVersions({ part, mine, theirs }: { part: Part; mine: Draft; theirs: Draft }) {
  const t = useTranslations('admin.overtaken');
  const [own, other] = [wordsOf(part, mine), wordsOf(part, theirs)];
  return (
    <span>
      <strong>{t(`parts.${part}`)}</strong>
      {own !== null && other !== null && own !== other && (
        <>
          <br />
          {t('yours', { words: own })}
          <br />
          {t('theirs', { words: other })}
        </>
      )}
    </span>
  );
}
