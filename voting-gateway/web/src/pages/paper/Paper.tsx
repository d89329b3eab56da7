/** The office's page for paper ballots: marking their voters, settling the marks, and the tellers' count. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { useParams } from 'wouter';
import { Button, ButtonLink } from '../../ui/Button';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { ActionDialog } from '../admin/ActionDialog';
import { ElectionFrame } from '../admin/frame/ElectionFrame';
import { VoterPages } from '../admin/frame/VoterPages';
import { TitledSection } from '../admin/TitledSection';
import { UnansweredWithdrawals } from '../admin/UnansweredWithdrawals';
import { areFewBallots } from '../sealed/sealing';
import { Ballots } from './Ballots';
import { Count } from './Count';
import { Scanner } from './Scanner';
import { Search } from './Search';
import { nameOf, type PaperStatus, paperQuery, setAsideQuery, settle, useRefresh } from './service';

export default function Paper() {
  const { id = '', view } = useParams();
  return view === 'ballots' ? <Ballots id={id} /> : <Office id={id} />;
}

function Office({ id }: { id: string }) {
  const t = useTranslations('paper');
  const query = useQuery(paperQuery(id));
  const stage = query.data?.stage;
  return (
    <ElectionFrame id={id} tab="voters" hasOwnAction={stage !== 'complete' && stage !== 'not-open'} servesMeetings>
      {(election) => (
        <div className="stack page-narrow">
          <VoterPages election={election} page="paper" />
          <h2 className={election.meeting ? 'h3' : 'visually-hidden'}>{t('title')}</h2>
          <Loaded query={query}>{(status) => <Desk election={election} status={status} />}</Loaded>
        </div>
      )}
    </ElectionFrame>
  );
}

interface DeskProps {
  election: Election;
  status: PaperStatus;
}

function Desk({ election, status }: DeskProps) {
  const t = useTranslations('paper');
  const { id } = election;
  const { stage, marked, both_ways: bothWays, precedence } = status;
  const isMarking = stage === 'marking' || stage === 'settling';
  const home = `/app/admin/${id}`;
  return (
    <div className="stack-wide">
      <div className="stack">
        <Notice tone={stage === 'complete' ? 'success' : 'info'}>
          <p>{t(`${election.meeting ? 'hallStages' : 'stages'}.${stage}`)}</p>
          {stage === 'complete' && !election.meeting && <ButtonLink to={home}>{t('goOn')}</ButtonLink>}
        </Notice>
        {stage !== 'not-open' && (
          <p>
            <strong>{t('marked', { count: marked })}</strong> {bothWays > 0 && t('bothWays', { count: bothWays })}
          </p>
        )}
        <p className="muted">{t(`precedence.${precedence}`)}</p>
      </div>
      {isMarking && <Scanner id={id} />}
      {isMarking && <Search id={id} status={status} />}
      {bothWays > 0 && precedence !== 'paper-wins' && <SetAside id={id} status={status} />}
      {(stage === 'not-open' || stage === 'marking') && (
        <div>
          <ButtonLink to={`${home}/paper/ballots`}>{t('print.link')}</ButtonLink>
        </div>
      )}
      {stage === 'settling' && <Settle election={election} status={status} />}
      {stage !== 'cancelled' && status.contests.length > 0 && <Count election={election} status={status} isOrganiser />}
    </div>
  );
}

function SetAside({ id, status }: { id: string; status: PaperStatus }) {
  const t = useTranslations('paper.setAside');
  const voters = useQuery(setAsideQuery(id, status));
  return (
    <TitledSection id="set-aside" title={t('title')}>
      <p>{t('lead')}</p>
      <Loaded query={voters}>
        {(voters) => (
          <ul className="stack-tight">
            {voters.map((voter) => (
              <li key={voter.label}>{nameOf(voter)}</li>
            ))}
          </ul>
        )}
      </Loaded>
    </TitledSection>
  );
}

function Settle({ election: { id, sealing, contests }, status }: DeskProps) {
  const t = useTranslations('paper.settle');
  const refresh = useRefresh(id);
  // The number that the dialog asks about stays, so that a mark that arrives meanwhile is not settled unseen.
  const [asked, setAsked] = useState<number | null>(null);
  const { online, marked, both_ways: bothWays, precedence, unopened = [] } = status;
  const counted = precedence === 'paper-wins' ? marked : marked - bothWays;
  const least = sealing?.min_ballots ?? 0;
  return (
    <TitledSection id="settle" title={t('title')}>
      <p>{t('lead')}</p>
      <div>
        <Button variant="primary" onClick={() => setAsked(marked)}>
          {t('action')}
        </Button>
      </div>
      {asked !== null && (
        <ActionDialog
          title={t('ask')}
          action={t('action')}
          run={() => settle(id, asked).then(refresh)}
          onDone={() => setAsked(null)}
          onFailed={() => void refresh()}
          onLeave={() => setAsked(null)}
        >
          <p>{t('body', { count: asked })}</p>
          <UnansweredWithdrawals id={id} />
          {online < least && counted === 0 && <Notice tone="danger">{t('tooFewOnline', { count: online, least })}</Notice>}
          {unopened.length > 0 && (
            <Notice tone="warning">
              {unopened.map(({ contest, ballots }) => (
                <p key={contest}>{t('unopened', { title: contests[contest]?.title ?? '', count: ballots })}</p>
              ))}
              {precedence === 'paper-wins' && <p>{t('voteOnPaper')}</p>}
            </Notice>
          )}
          {sealing && counted > 0 && areFewBallots(counted) && <Notice tone="warning">{t('few', { count: counted })}</Notice>}
        </ActionDialog>
      )}
    </TitledSection>
  );
}
