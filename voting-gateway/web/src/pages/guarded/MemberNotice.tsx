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
import { TimeText } from '../../ui/TimeText';
import { DEEDS, getNotice, type MemberNotice as Recorded, setObjection } from './service';
import { Found, useLinkedCode, usePartnerName } from './visit';

const hasBallot = (notice: Recorded): boolean => notice.ballots + notice.proxy_ballots + notice.paper_marks > 0;
const mailto = (email: string): string => `mailto:${email.split('@').map(encodeURIComponent).join('@')}`;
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
  const describe = (deed: (typeof DEEDS)[number]): string => {
    const count = notice[deed];
    if (deed === 'key_changes') return t('deeds.key_changes', { count });
    if (deed === 'proxies') {
      const holder = notice.proxy_holder;
      return holder ? t('proxyTo', { count, holder }) : t('deeds.proxies', { count });
    }
    // A sum over a meeting's votes would read like double voting, so each vote has its own number.
    return t(`${notice.votes.length > 0 ? 'inVotes' : 'deeds'}.${deed}`, { count });
  };
  return (
    <section className="card stack" aria-labelledby="member">
      <h2 id="member" className="h3">
        {notice.name || t('you')}
      </h2>
      {!hasBallot(notice) && <p>{t(notice.is_closed ? 'none' : 'noneYet')}</p>}
      {DEEDS.map((deed) => notice[deed] > 0 && <p key={deed}>{describe(deed)}</p>)}
      {notice.votes.length > 0 && (
        <div>
          <p>{t('votes')}</p>
          <ul className="bulleted">
            {notice.votes.map(({ title, ballots: count, is_cancelled: isCancelled }, place) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a repeated vote has the same title, and the list has no state.
              <li key={place}>{t(isCancelled ? 'cancelledVote' : 'vote', { title, count })}</li>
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
  const { has_objected: hasObjected, scrutineer, scrutineer_email: email, home_name: home } = notice;
  const change = useMutation({
    mutationFn: () => setObjection(id, code, !hasObjected),
    onSuccess: (changed) => {
      queries.setQueryData(keyOf(id, code), changed);
      announce(t(changed.has_objected ? 'objected' : 'withdrawn'));
    },
    // The time may have run out while the page was open.
    onError: () => queries.invalidateQueries({ queryKey: keyOf(id, code) }),
  });
  const consequence = scrutineer ? t('consequence', { scrutineer }) : t('noScrutineer', { home });
  const hasDeeds = DEEDS.some((deed) => notice[deed] > 0);
  const until = notice.objections_until;
  const time = (): ReactNode => until && <TimeText iso={until} />;
  if (notice.is_too_late && !hasObjected) {
    return (
      <Notice>
        <p>{t.rich('tooLate', { home, time })}</p>
      </Notice>
    );
  }
  return (
    <div className="stack">
      {hasObjected ? (
        <Notice tone="success" title={t('objected')}>
          <p>{consequence}</p>
          <p>{t('limits', { home })}</p>
          {email && (
            <p>
              {t('contact', { scrutineer })} <a href={mailto(email)}>{email}</a>
            </p>
          )}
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
          {until && <p>{t.rich('until', { time })}</p>}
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
