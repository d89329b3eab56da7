/** A meeting's tab Minutes: the minutes, the mail with its results, its records and the erasure of personal data. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft } from 'voting-sdk/api/phases';
import { Link } from 'wouter';
import { Button } from '../../../../ui/Button';
import { Loaded } from '../../../../ui/Loaded';
import { Erasure } from '../../../erasure';
import { useErasedAt } from '../../../erasure/service';
import { mailingsQuery, send } from '../../../mail/service';
import { hasMinutes } from '../../../meeting/api';
import { Downloads } from '../../../meeting/minutes/Downloads';
import { AdminProblem } from '../../AdminProblem';
import { FillVacancy } from '../../FillVacancy';
import { type LoadedMeeting, MeetingFrame } from '../../frame/MeetingFrame';
import { TitledSection } from '../../TitledSection';
import { MailingStatus } from '../MailingStatus';
import { MeetingPages } from '../MeetingPages';

export function MinutesTab(loaded: LoadedMeeting): ReactNode {
  const t = useTranslations();
  const { meeting, election } = loaded;
  const { id, phase } = meeting;
  const isErased = useErasedAt(election) !== undefined;
  const isReady = hasMinutes(meeting);
  return (
    <MeetingFrame {...loaded} tab="minutes" hasOwnAction={isReady}>
      <div className="two-columns">
        <div className="stack-wide">
          {isReady ? (
            <TitledSection id="after" title={t('desk.tabs.minutes')} className="card stack">
              {!isErased && (
                <p>
                  <Link href={`/app/admin/meetings/${id}/secretary`}>{t('chair.secretary.add')}</Link>
                </p>
              )}
              <Downloads meeting={meeting} isOrganiser />
            </TitledSection>
          ) : (
            <p className="empty">{t(phase === 'cancelled' ? 'desk.meetings.noMinutes' : 'desk.meetings.minutesLater')}</p>
          )}
          {isReady && !isErased && <ResultsMail id={id} />}
          {isReady && <FillVacancy id={id} />}
          <Erasure election={election} />
        </div>
        {!isDraft(phase) && phase !== 'scheduled' && <MeetingPages meeting={meeting} />}
      </div>
    </MeetingFrame>
  );
}

/** Mails the results with one press. The button then gives way to the mailing's progress, so nobody sends them twice by mistake. */
function ResultsMail({ id }: { id: string }): ReactNode {
  const t = useTranslations('chair.results');
  const queries = useQueryClient();
  const query = useQuery({ ...mailingsQuery(id), staleTime: 0 });
  const sending = useMutation({
    mutationFn: async () => {
      // A colleague may have sent them since this page was opened.
      const { mailings } = await queries.fetchQuery({ ...mailingsQuery(id), staleTime: 0 });
      if (!mailings.some(({ kind }) => kind === 'result')) await send(id, { kind: 'result', words: [] });
    },
    onSettled: () => query.refetch(),
  });
  const mailing = query.data?.mailings.find(({ kind }) => kind === 'result');
  return (
    <TitledSection id="results" title={t('title')} className="stack-tight">
      <div role="status">{mailing && <MailingStatus id={id} mailing={mailing} title={t('mailing')} />}</div>
      {!mailing && (
        <Loaded query={query} blocks={1}>
          {({ can_send: canSend }) => (
            <>
              <p className="muted">{t(canSend ? 'lead' : 'noServer')}</p>
              {canSend && (
                <div className="row">
                  <Button busy={sending.isPending} onClick={() => sending.mutate()}>
                    {t('send')}
                  </Button>
                  <Link href={`/app/admin/${id}/mail`}>{t('ownText')}</Link>
                </div>
              )}
              {sending.error && <AdminProblem error={sending.error} />}
            </>
          )}
        </Loaded>
      )}
    </TitledSection>
  );
}
