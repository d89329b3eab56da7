/** The scrutineer's page: the addresses to approve before the partner writes to them, and the members' objections. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { useParams } from 'wouter';
import '../../styles/result.css';
import { Section } from '../../i18n/sections';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { TimeText } from '../../ui/TimeText';
import { Told } from '../partner/Told';
import { Addresses } from './Addresses';
import { MemberList } from './MemberList';
import { approveList, getList, type ScrutinyList } from './service';
import { Found, useLinkedCode, usePartnerName } from './visit';

export default function Scrutiny(): ReactNode {
  const { id = '' } = useParams();
  const t = useTranslations('guarded.list');
  const about = useTranslations('guarded.members');
  const partner = usePartnerName();
  const code = useLinkedCode();
  const queries = useQueryClient();
  const queryKey = ['guarded', id, 'list', code];
  // A list must not change under its reader, who would then approve a version that they have not seen.
  const query = useQuery({ queryKey, queryFn: () => getList(id, code), staleTime: Infinity, structuralSharing: false });
  const approval = useMutation({
    mutationFn: (version: string) => approveList(id, code, version),
    onSuccess: (approved) => {
      queries.setQueryData(queryKey, approved);
      announce(t('approvedTitle'));
    },
  });
  const showNewest = (): void => {
    approval.reset();
    void queries.resetQueries({ queryKey });
  };
  return (
    <Found query={query} title={t('title')} what="link">
      {(list) => (
        <Page title={t('title')} lead={t('lead', { partner, home: list.home_name, title: list.title })} narrow>
          {list.objections.length > 0 && (
            <MemberList title={about('objections', { count: list.objections.length })} members={list.objections}>
              <p>{t('objectionsHint', { home: list.home_name })}</p>
              {list.notices && <p>{t('kept')}</p>}
            </MemberList>
          )}
          {!list.approved_at && <Advice list={list} />}
          <Addresses key={list.version} list={list} />
          {list.approved_at ? (
            <Notice tone="success" title={t('approvedTitle')}>
              <p>{t.rich('approved', { partner, time: () => <TimeText iso={list.approved_at ?? ''} /> })}</p>
              {list.objections.length === 0 && <p>{t('noObjections')}</p>}
              {list.notices && (
                <Section name="partner">
                  <p>
                    <Told name={partner} standing={list} />
                  </p>
                </Section>
              )}
            </Notice>
          ) : approval.error && problemFrom(approval.error).code === 'changed_meanwhile' ? (
            <Notice tone="warning" title={t('outdatedTitle')} urgent>
              <p>{t('outdated')}</p>
              <Button onClick={showNewest}>{t('showNewest')}</Button>
            </Notice>
          ) : (
            <div className="stack">
              <p>{t('ifWrong', { partner, home: list.home_name })}</p>
              {approval.error && <ProblemNotice error={approval.error} urgent />}
              <div>
                <Button variant="primary" large busy={approval.isPending} onClick={() => approval.mutate(list.version)}>
                  {t('approve')}
                </Button>
              </div>
            </div>
          )}
        </Page>
      )}
    </Found>
  );
}

function Advice({ list }: { list: ScrutinyList }): ReactNode {
  const t = useTranslations('guarded.list.advice');
  return (
    <section className="stack-tight" aria-labelledby="advice">
      <h2 id="advice" className="h3">
        {t('title')}
      </h2>
      <p>{t('why')}</p>
      <ul className="bulleted">
        <li>{t('strangers')}</li>
        <li>{t('addresses')}</li>
        {!list.is_first && <li>{t('changes')}</li>}
      </ul>
    </section>
  );
}
