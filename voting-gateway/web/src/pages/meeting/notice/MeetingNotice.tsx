/** A meeting's notice on the screen. It follows the meeting that it is given, and needs the section `notice`. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { useRegion } from '../../../ui/hooks';
import { Loaded } from '../../../ui/Loaded';
import { ProblemNotice } from '../../../ui/problems';
import { saveFile } from '../../../ui/saveFile';
import { Attachments, LinkedText, Photo, Statement } from '../../files';
import type { Meeting } from '../api';
import { adjournmentOf } from '../business';
import { type Candidate, type Part, partsOf, type Style } from './parts';
import { getCalendarEntry, noticeQuery } from './service';
import { Venue } from './Venue';

interface NoticeProps {
  meeting: Meeting;
  /** Whether the page has the meeting's description already. */
  isDescribed?: boolean;
  /** Whether others use this device too, so that its calendar is not the member's. */
  isShared?: boolean;
}

function useStyle(): Style {
  return { t: useTranslations('notice'), region: useRegion(), medium: 'page' };
}

export function MeetingNotice(props: NoticeProps) {
  return (
    <>
      <WhenAndWhere {...props} />
      <AgendaAndRules {...props} />
    </>
  );
}

/** The head of the notice. */
export function WhenAndWhere({ meeting, isShared }: NoticeProps) {
  const style = useStyle();
  const { id, phase, starts_at, place, notice_changed_at: changed_at } = meeting;
  const adjourned = adjournmentOf(meeting) !== undefined;
  const download = useMutation({ mutationFn: () => getCalendarEntry(id), onSuccess: (entry) => saveFile(entry, 'meeting.ics') });
  if (!starts_at && !place) return null;
  return (
    <div className="stack-tight">
      <Venue of={{ starts_at, place, changed_at, adjourned }} style={style} />
      {starts_at && !isShared && (phase === 'scheduled' || adjourned) && (
        <div className="no-print">
          <Button busy={download.isPending} onClick={() => download.mutate()}>
            {style.t('calendar')}
          </Button>
        </div>
      )}
      {download.error && <ProblemNotice error={download.error} />}
    </div>
  );
}

/** The rest of the notice: the agenda in full, proxies and rules. */
export function AgendaAndRules({ meeting, isDescribed }: NoticeProps) {
  const { id, height } = meeting;
  const style = useStyle();
  const query = useQuery(noticeQuery(id));
  const { refetch } = query;
  // A meeting shows only the titles of its items, so any change of it may be a new wording.
  const seen = useRef(height);
  useEffect(() => {
    if (seen.current !== height) void refetch();
    seen.current = height;
  }, [height, refetch]);
  return (
    <Loaded query={query} blocks={1}>
      {(notice) => (
        <div className="stack-tight" style={{ overflowWrap: 'anywhere' }}>
          {partsOf(isDescribed ? { ...notice, description: '' } : notice, meeting, style).map((part, place) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two parts may say the same.
            <Shown key={place} part={part} isFirst={place === 0} />
          ))}
        </div>
      )}
    </Loaded>
  );
}

function Shown({ part, isFirst }: { part: Part; isFirst: boolean }) {
  switch (part.is) {
    case 'heading':
      return (
        <h2 className="h3" style={isFirst ? undefined : { marginBlockStart: 'var(--s24)' }}>
          {part.text}
        </h2>
      );
    case 'item':
      return <h3 style={{ font: 'inherit', fontWeight: 700, marginBlockStart: 'var(--s12)' }}>{part.text}</h3>;
    case 'question':
      return <p className="muted">{part.text}</p>;
    case 'note':
      return <p>{part.text}</p>;
    case 'text':
      return (
        <p style={{ whiteSpace: 'pre-wrap', unicodeBidi: 'plaintext' }}>
          <LinkedText text={part.text} />
        </p>
      );
    case 'candidate':
      return <Nominee {...part.candidate} />;
    case 'papers':
      return <Attachments list={part.papers} />;
  }
}

function Nominee({ name, description, photo, statement }: Candidate) {
  return (
    <div style={{ borderInlineStart: '3px solid var(--line)', paddingInlineStart: 'var(--s12)' }}>
      <div className="row" style={{ flexWrap: 'nowrap' }}>
        {photo && <Photo sha256={photo} name={name} />}
        <div>
          <p>{name}</p>
          {description && (
            <p className="small muted">
              <LinkedText text={description} />
            </p>
          )}
        </div>
      </div>
      {statement && <Statement sha256={statement} name={name} />}
    </div>
  );
}
