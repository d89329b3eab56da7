/** The minutes of a meeting, to print and sign. They are public, but for the names in votes by name. */
import { useQuery } from '@tanstack/react-query';
import { Fragment, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link, useParams } from 'wouter';
import '../../../styles/elections.css';
import '../../../styles/result.css';
import '../../../styles/meetingMinutes.css';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import { mayOpen } from '../../../app/Guard';
import { HOME } from '../../../basePath';
import { electionQuery } from '../../../services/elections';
import { useAccount } from '../../../session';
import { Button, ButtonLink } from '../../../ui/Button';
import { formatDateTime } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { linked } from '../../elections/Extras';
import { Restores } from '../../elections/Restores';
import { RollExtensions } from '../../elections/RollExtensions';
import { SignatureLines } from '../../result/SignatureLines';
import type { Meeting } from '../api';
import { useCounts } from '../useCounts';
import { useMeeting } from '../useMeeting';
import { calledVotes } from './order';
import { VoteRecord } from './VoteRecord';

export default function Minutes() {
  const { id = '' } = useParams();
  const t = useTranslations('proceedings.minutes');
  const { query } = useMeeting(id);
  return (
    <LoadedPage query={query} title={t('loading')}>
      {(meeting) => <Sheet meeting={meeting} />}
    </LoadedPage>
  );
}

function Sheet({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('proceedings.minutes');
  const isOrganiser = mayOpen('organiser', useAccount()?.roles ?? null);
  const [wantsNames, setWantsNames] = useState(true);
  const { id, title, phase } = meeting;
  const called = calledVotes(meeting.votes);
  const uncalled = meeting.votes.filter((vote) => vote.called_at === undefined && isCancelled(vote.phase));
  const back = { to: `/app/${isOrganiser ? 'admin/' : ''}meetings/${id}`, label: t('back') };
  return (
    <Page title={t('title', { title })} lead={linked(meeting.description)} back={back}>
      <div className="row no-print">
        <Button variant="primary" onClick={() => print()}>
          {t('print')}
        </Button>
        {isOrganiser && <ButtonLink to={`/app/meetings/${id}/attendance`}>{t('sheet')}</ButtonLink>}
        {isOrganiser && called.some(({ secret }) => !secret) && (
          <label className="check">
            <input type="checkbox" checked={wantsNames} onChange={(event) => setWantsNames(event.target.checked)} />
            {t('withNames')}
          </label>
        )}
      </div>
      {isCancelled(phase) && <Notice tone="warning" title={t('calledOff')} />}
      {!isOver(phase) && <Notice title={t('draft')} />}
      <Facts meeting={meeting} />
      {called.length === 0 && <p>{t('none')}</p>}
      {called.map((vote) => (
        <VoteRecord key={vote.id} meeting={meeting} vote={vote} called={called} withNames={isOrganiser && wantsNames} />
      ))}
      {uncalled.length > 0 && (
        <section className="stack minutes-vote">
          <h2>{t('notCalled')}</h2>
          <ul className="bulleted">
            {uncalled.map((vote) => (
              <li key={vote.id}>{vote.title}</li>
            ))}
          </ul>
        </section>
      )}
      <SignatureLines labels={[t('place'), t('chair'), t('secretary')]} />
    </Page>
  );
}

function Facts({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('proceedings.minutes');
  const region = useRegion();
  const { headcount } = useCounts(meeting);
  const { data: election } = useQuery(electionQuery(meeting.id));
  const times = [
    ['opened', meeting.opened_at],
    ['closed', meeting.closed_at],
  ] as const;
  return (
    <>
      {election && <Restores election={election} />}
      <dl className="facts">
        {times.map(
          ([name, at]) =>
            at && (
              <Fragment key={name}>
                <dt>{t(name)}</dt>
                <dd>{formatDateTime(at, region)}</dd>
              </Fragment>
            ),
        )}
        <dt>{t('roll')}</dt>
        <dd>{headcount(meeting.roll)}</dd>
        {election && <RollExtensions extensions={election.roll_extensions} />}
        {meeting.phase === 'published' && (
          <>
            <dt>{t('verify')}</dt>
            <dd>
              {t('verifyHow', { address: `${HOME}/elections/${meeting.id}/bundle` })}{' '}
              <Link href={`/app/elections/${meeting.id}/board`} className="no-print">
                {t('verifyHere')}
              </Link>
            </dd>
          </>
        )}
      </dl>
    </>
  );
}
