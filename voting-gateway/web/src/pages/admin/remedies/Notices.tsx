import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled, isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { Link } from 'wouter';
import { Section } from '../../../i18n/sections';
import { Button, ButtonLink } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { TimeText } from '../../../ui/TimeText';
import { toast } from '../../../ui/toasts';
import { useErasedAt } from '../../erasure/service';
import { mailingsQuery } from '../../mail/service';
import { CorrectionLines } from '../../mistakes/Remarks';
import { ActButton } from '../ActButton';
import { ActionDialog } from '../ActionDialog';
import { Differences } from '../Differences';
import { type News, tellVoters } from './service';

export default function Notices({ election }: { election: Election }) {
  const t = useTranslations('remedies');
  const { id, phase, corrections, replaces, differences, replaced_by: by, replacement_draft: draft } = election;
  const isErased = useErasedAt(election) !== undefined;
  if (by) {
    return (
      <Notice title={t('replaced.title')}>
        <ButtonLink to={`/app/admin/${by}`}>{t('replaced.open')}</ButtonLink>
      </Notice>
    );
  }
  const isRunning = phase === 'scheduled' || phase === 'open';
  return (
    <>
      {draft && (
        <Notice tone="warning" title={t('drafted.title')}>
          {!isCancelled(phase) && <p>{t('drafted.running')}</p>}
          <ButtonLink to={`/app/admin/${draft}`}>{t('drafted.open')}</ButtonLink>
        </Notice>
      )}
      {isCancelled(phase) && !isErased && (
        <div className="row">
          {!election.meeting && !draft && <ActButton act="replace" />}
          <Tell id={id} news="cancelled" />
        </div>
      )}
      {replaces && (isDraft(phase) || isRunning) && <Replacing earlier={replaces} isDraft={isDraft(phase)} />}
      {differences && (
        <Notice tone={replaces ? 'warning' : 'info'} title={t('differences')}>
          <Differences differences={differences} />
        </Notice>
      )}
      {corrections && !isCancelled(phase) && (
        <Notice title={t('corrected', { count: corrections.length })}>
          <Section name="mistakes">
            <CorrectionLines corrections={corrections} />
          </Section>
          {isRunning && <Tell id={id} news="corrected" since={Math.max(...corrections.map(({ at }) => Date.parse(at)))} />}
        </Notice>
      )}
    </>
  );
}

function Replacing({ earlier, isDraft }: { earlier: NonNullable<Election['replaces']>; isDraft: boolean }) {
  const t = useTranslations('remedies.replacing');
  const { id, notes, was_open: wasOpen, result_may_be_known: mayBeKnown } = earlier;
  return (
    <Notice tone={notes.includes('counted') ? 'danger' : 'info'} title={t(isDraft ? 'draft' : 'title')}>
      {notes.map((note) => (
        <p key={note}>{t(`notes.${note}`)}</p>
      ))}
      {wasOpen && <p>{t('again')}</p>}
      {isDraft && mayBeKnown && <p>{t('known')}</p>}
      {id && <Link href={`/app/admin/${id}`}>{t('open')}</Link>}
    </Notice>
  );
}

/** Offers a mail, unless one has been started `since` the news. */
function Tell({ id, news, since = 0 }: { id: string; news: News; since?: number }) {
  const t = useTranslations('remedies.tell');
  const queries = useQueryClient();
  const { data } = useQuery(mailingsQuery(id));
  const [isAsking, setAsking] = useState(false);
  const told = data?.mailings.find(
    ({ tells, state, created_at: at }) => tells === news && state !== 'stopped' && Date.parse(at) >= since,
  );
  const refresh = (): void => void queries.invalidateQueries({ queryKey: ['mailings', id] });
  const leave = (): void => setAsking(false);
  return (
    <>
      {told && <p className="muted">{t.rich('told', { time: () => <TimeText iso={told.created_at} /> })}</p>}
      {!told && data?.can_send && <Button onClick={() => setAsking(true)}>{t('offer')}</Button>}
      {isAsking && (
        <ActionDialog
          title={t('title')}
          action={t('action')}
          run={() => tellVoters(id, news)}
          onDone={() => {
            refresh();
            toast(t('done'));
            leave();
          }}
          onFailed={refresh}
          onLeave={leave}
        >
          <p>{t(news)}</p>
          <p>{t('others')}</p>
        </ActionDialog>
      )}
    </>
  );
}
