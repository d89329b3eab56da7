/** What to look at in the copy of a meeting. The server says it only once, so this tab keeps it until it is dismissed. */
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { tabStorage } from '../../../../storage';
import { Button } from '../../../../ui/Button';
import { Notice } from '../../../../ui/Notice';
import { Translated } from '../../Differences';

type Note = Schemas['CopyNote'];

const keyOf = (id: string): string => `voting.copyNotes.${id}`;

export const keepNotes = ({ id, notes }: Schemas['CopiedMeeting']): void => tabStorage.set(keyOf(id), JSON.stringify(notes));

export function CopyNotes({ id }: { id: string }) {
  const t = useTranslations('chair.copy');
  const [notes, setNotes] = useState(() => tabStorage.getJson<Note[]>(keyOf(id)));
  if (notes === null) return null;
  const dismiss = (): void => {
    tabStorage.remove(keyOf(id));
    setNotes(null);
  };
  return (
    <Notice tone={notes.length > 0 ? 'warning' : 'success'} title={t('made')}>
      <p>{t('check')}</p>
      {notes.length > 0 && (
        <ul className="stack-tight" style={{ listStyle: 'disc', paddingInlineStart: 'var(--s24)' }}>
          {notes.map((note) => (
            <li key={`${note.item} ${note.message}`}>
              <Words note={note} />
            </li>
          ))}
        </ul>
      )}
      <Button onClick={dismiss}>{t('dismiss')}</Button>
    </Notice>
  );
}

function Words({ note: { kind, title, name = '', message, translations } }: { note: Note }) {
  const t = useTranslations('chair.copy.notes');
  if (kind === 'other' || !t.has(kind)) return <Translated message={message} translations={translations} />;
  return (
    <>
      {title && <strong>{title}: </strong>}
      {t(kind, { name })}
    </>
  );
}
