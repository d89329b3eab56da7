/** Tells a member what is recorded in their name, and takes their objection. Opening the link changes nothing: mail scanners do that. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import '../../styles/result.css';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { getNotice, type MemberNotice as Recorded, setObjection } from './service';
import { Found, useLinkedCode, usePartnerName } from './visit';

const DEEDS = ['ballots', 'proxy_ballots', 'paper_marks', 'proxies', 'key_changes'] as const;

const hasBallot = (notice: Recorded): boolean => notice.ballots + notice.proxy_ballots + notice.paper_marks > 0;
const keyOf = (id: string, code: string): string[] => ['guarded', id, 'notice', code];

export default function MemberNotice(): ReactNode {
  const { id = '' } = useParams();
  const t = useTranslations('guarded.notice');
  const partner = usePartnerName();
  const code = useLinkedCode();
  const query = useQuery({ queryKey: keyOf(id, code), queryFn: () => getNotice(id, code) });
  return (
    <Found query={query} title={t('title')} what="link">
      {(notice) => (
        <Page title={t('title')} lead={t('lead', { partner, home: notice.home_name, title: notice.title })} narrow>
          <Deeds notice={notice} />
          <Objection key={code} id={id} code={code} notice={notice} />
          <p>
            <a href={notice.page}>{t('page', { partner })}</a>
          </p>
        </Page>
      )}
    </Found>
  );
}

function Deeds({ notice }: { notice: Recorded }): ReactNode {
  const t = useTranslations('guarded.notice');
  return (
    <section className="card stack" aria-labelledby="member">
      <h2 id="member" className="h3">
        {notice.name || t('you')}
      </h2>
      {!hasBallot(notice) && <p>{t(notice.is_closed ? 'none' : 'noneYet')}</p>}
      {DEEDS.map((deed) => notice[deed] > 0 && <p key={deed}>{t(`deeds.${deed}`, { count: notice[deed] })}</p>)}
      {notice.votes.length > 0 && (
        <div>
          <p>{t('votes')}</p>
          <ul className="bulleted">
            {notice.votes.map((title, place) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a repeated vote has the same title, and the list has no state.
              <li key={place}>{title}</li>
            ))}
          </ul>
        </div>
      )}
    </section>
  );
}

function Objection({ id, code, notice }: { id: string; code: string; notice: Recorded }): ReactNode {
  const t = useTranslations('guarded.notice');
  const queries = useQueryClient();
  const { has_objected: hasObjected, scrutineer, home_name: home } = notice;
  const change = useMutation({
    mutationFn: () => setObjection(id, code, !hasObjected),
    onSuccess: (changed) => {
      queries.setQueryData(keyOf(id, code), changed);
      announce(t(changed.has_objected ? 'objected' : 'withdrawn'));
    },
  });
  const consequence = scrutineer ? t('consequence', { scrutineer }) : t('noScrutineer', { home });
  const hasDeeds = DEEDS.some((deed) => notice[deed] > 0);
  return (
    <div className="stack">
      {hasObjected ? (
        <Notice tone="success" title={t('objected')}>
          <p>{consequence}</p>
          <p>{t('limits', { home })}</p>
        </Notice>
      ) : (
        <>
          {change.isSuccess && <Notice title={t('withdrawn')} />}
          <p>
            <strong>{t('ifRight')}</strong>
          </p>
          <p>
            {t(hasDeeds && (notice.is_meeting || !hasBallot(notice)) ? 'ifWrongOrMissing' : 'ifWrong')} {t('notYet')}
          </p>
          <p>{consequence}</p>
        </>
      )}
      {change.error && <ProblemNotice error={change.error} urgent />}
      <div>
        <Button variant={hasObjected ? 'secondary' : 'primary'} busy={change.isPending} onClick={() => change.mutate()}>
          {t(hasObjected ? 'withdraw' : hasDeeds ? 'notMe' : 'didVote')}
        </Button>
      </div>
    </div>
  );
}
