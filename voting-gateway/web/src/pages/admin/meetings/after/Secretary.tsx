/** The secretary's page: the names and the text that the minutes have besides the record. It follows a meeting in session. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isOver } from 'voting-sdk/api/phases';
import { Loaded, LoadedPage } from '../../../../ui/Loaded';
import { Notice } from '../../../../ui/Notice';
import { Page } from '../../../../ui/Page';
import { useErasedAt } from '../../../erasure/service';
import type { Meeting } from '../../../meeting/api';
import type { AgendaItem } from '../../../meeting/business';
import { MarkedText } from '../../../meeting/MarkedText';
import { Downloads } from '../../../meeting/minutes/Downloads';
import { useMeeting } from '../../../meeting/useMeeting';
import { AdminProblem } from '../../AdminProblem';
import { CheckField, Fold } from '../../fields';
import { LeaveGuard } from '../../LeaveGuard';
import { TitledSection } from '../../TitledSection';
import { itemsQuery } from '../agendaService';
import { SheetField } from './SheetField';
import { getMinutesText, type MinutesText } from './service';
import { notedIn, shownIn, typed } from './sheet';
import { type SheetState, useSheet } from './useSheet';

/** Enough of an amendment to recognise it. */
const AMENDMENT_LETTERS = 300;

export function Secretary({ id }: { id: string }) {
  const t = useTranslations('chair.secretary');
  const { query } = useMeeting(id);
  // Fetch once per visit: from then on the form does so itself.
  const text = useQuery({ queryKey: ['draft', id, 'minutes'], queryFn: () => getMinutesText(id), staleTime: Infinity, gcTime: 0 });
  return (
    <LoadedPage query={query} title={t('title')}>
      {(meeting) => (
        <LoadedPage query={text} title={t('title')}>
          {(first) => (
            <Page
              title={t('title')}
              lead={t('lead')}
              back={{ to: `/app/admin/meetings/${id}${isOver(meeting.phase) ? '/minutes' : ''}`, label: meeting.title }}
            >
              <Form key={id} meeting={meeting} first={first} />
            </Page>
          )}
        </LoadedPage>
      )}
    </LoadedPage>
  );
}

function Form({ meeting, first }: { meeting: Meeting; first: MinutesText }) {
  const t = useTranslations('chair.secretary');
  const state = useSheet(meeting.id, first);
  const { sheet, change, save, status } = state;
  if (useErasedAt(meeting) !== undefined) return <Notice>{t('erased')}</Notice>;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: leaving any of its fields saves the text.
    <div className="stack-wide form-wide secretary" onBlur={save}>
      <LeaveGuard active={status === 'stuck'} />
      <div className="pairs">
        <SheetField state={state} name="chair" label={t('chair')} />
        <SheetField state={state} name="secretary" label={t('secretary')} />
      </div>
      <SheetField state={state} name="opening" label={t('opening')} hint={t('openingHint')} rows={4} />
      <Items meeting={meeting} state={state} />
      <SheetField state={state} name="closing" label={t('closing')} hint={t('closingHint')} rows={4} />
      <CheckField
        label={t('shared')}
        hint={t('sharedHint')}
        checked={shownIn(sheet, 'shared') !== ''}
        onChange={(isShared) => {
          change((now) => typed(now, 'shared', isShared ? 'yes' : ''));
          save();
        }}
      />
      <Downloads meeting={meeting} isOrganiser isWaiting={status !== 'saved'} />
      <SaveStatus state={state} />
    </div>
  );
}

/** It stays in sight on a long page. */
function SaveStatus({ state: { status, error, save } }: { state: SheetState }) {
  const t = useTranslations('chair.secretary');
  return (
    <div className="stack-tight save-status">
      {error !== undefined && <AdminProblem error={error} onRetry={save} />}
      <p role="status" className={status === 'stuck' ? 'small danger-text' : 'small muted'}>
        {t(`status.${status === 'stuck' && error !== undefined ? 'failed' : status}`)}
      </p>
    </div>
  );
}

function Items({ meeting, state }: { meeting: Meeting; state: SheetState }) {
  const t = useTranslations('chair.secretary');
  const notice = useQuery(itemsQuery(meeting));
  const { agenda = [], floor } = meeting;
  const noted = notedIn(state.sheet);
  const idsOf = (item: AgendaItem): string[] => [item, ...item.amendments].map(({ id }) => id);
  const hasText = (item: AgendaItem): boolean => idsOf(item).some((id) => noted.includes(id));
  const gone = noted.filter((id) => !agenda.flatMap(idsOf).includes(id));
  if (agenda.length + gone.length === 0) return null;
  return (
    <TitledSection id="items" title={t('items')} className="stack-tight">
      <Loaded query={notice} blocks={1}>
        {(announced) =>
          agenda
            .filter((item) => item.status !== 'dropped' || hasText(item) || announced.some(({ id }) => id === item.id))
            .map((item) => (
              <Fold key={item.id} title={item.title} isUsed={hasText(item) || floor?.item === item.id}>
                <div className="card stack-wide">
                  <Note state={state} id={item.id} title={item.title} />
                  {item.amendments.map(({ id, changes }, place) => (
                    <Note key={id} state={state} id={id} title={t('amendment', { number: place + 1 })} isTitled>
                      <MarkedText changes={changes} most={AMENDMENT_LETTERS} />
                    </Note>
                  ))}
                </div>
              </Fold>
            ))
        }
      </Loaded>
      {gone.map((id) => (
        <div key={id} className="card">
          <Note state={state} id={id} title={t('gone')} isTitled>
            <p className="muted">{t('goneHint')}</p>
          </Note>
        </div>
      ))}
    </TitledSection>
  );
}

interface NoteProps {
  state: SheetState;
  /** The item or the amendment. */
  id: string;
  title: string;
  isTitled?: boolean;
  children?: ReactNode;
}

function Note({ state, id, title, isTitled = false, children }: NoteProps) {
  const t = useTranslations('chair.secretary');
  return (
    <fieldset>
      <legend className={isTitled ? 'check-step field-legend' : 'visually-hidden'}>{title}</legend>
      <div className="stack">
        {children}
        <div className="pairs">
          <SheetField state={state} name={`${id}.mover`} label={t('mover')} />
          <SheetField state={state} name={`${id}.seconder`} label={t('seconder')} />
        </div>
        <SheetField state={state} name={`${id}.text`} label={t('text')} rows={4} />
      </div>
    </fieldset>
  );
}
