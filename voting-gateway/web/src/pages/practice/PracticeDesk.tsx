/** The organiser's page of a practice: their own ballot, the simulated voters, and what differs from the original. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useId } from 'react';
import { useTranslations } from 'use-intl';
import { detour } from '../../app/detour';
import { BASE } from '../../basePath';
import { electionQuery } from '../../services/elections';
import { Button, ButtonLink } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { formatTime, localZone } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { LoadedPage } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { Translated } from '../admin/Differences';
import { QrCode } from '../check/QrCode';
import { PRACTICE_PAGE, REAL_BASE } from './place';
import './practice.css';
import { enterPractice, leavePractice, type Practice, practiceQuery, simulateVoters } from './service';

const LOOPBACK = /^https?:\/\/(localhost|127\.[\d.]+|\[::1\])[:/]/;
/** Ballots from the organiser's phone show up without a reload. */
const TURNOUT_EVERY_MS = 3_000;

interface PartProps {
  practice: Practice;
}

const kindOf = (practice: Practice): string => (practice.is_meeting ? 'meeting' : 'election');

const adminPath = (practice: Practice, id: string): string => `/app/admin/${practice.is_meeting ? 'meetings/' : ''}${id}`;

/** `email` is the address of the invented organiser who is signed in. */
export function PracticeDesk({ email }: { email: string }): ReactNode {
  const t = useTranslations('desk.practice');
  const region = useRegion();
  const query = useQuery(practiceQuery);
  return (
    <LoadedPage query={query} title={t('title')}>
      {(practice) => (
        <div className="desk">
          <Page
            title={practice.title}
            lead={t('lead', { count: practice.voters, until: formatTime(practice.ends_at, region, localZone()) })}
            actions={<Exits practice={practice} />}
          >
            <div className="halves">
              <OwnBallot practice={practice} />
              <div className="stack">
                <Others practice={practice} />
                <Run practice={practice} />
              </div>
            </div>
            <Differences practice={practice} isSecond={email.startsWith('second.')} />
          </Page>
        </div>
      )}
    </LoadedPage>
  );
}

function Exits({ practice }: PartProps): ReactNode {
  const t = useTranslations('desk.practice');
  const original = adminPath(practice, practice.original);
  const ending = useMutation({
    mutationFn: leavePractice,
    onSuccess: () => location.replace(REAL_BASE + detour(PRACTICE_PAGE, original)),
    onError: () => toast(t('notEnded')),
  });
  return (
    <>
      <a href={REAL_BASE + original}>{t('back', { kind: kindOf(practice) })}</a>
      <Button busy={ending.isPending} onClick={() => ending.mutate()}>
        {t('end')}
      </Button>
    </>
  );
}

function Step({ title, children }: { title: string; children: ReactNode }): ReactNode {
  const id = useId();
  return (
    <section className="card stack-tight practice-step" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      {children}
    </section>
  );
}

function OwnBallot({ practice }: PartProps): ReactNode {
  const t = useTranslations('desk.practice.own');
  const link = practice.voter_link;
  return (
    <Step title={t('title')}>
      <p>{t('text', { name: practice.voter_name })}</p>
      <QrCode text={link} label={t('code')} />
      {LOOPBACK.test(link) && <p className="small muted">{t('loopback')}</p>}
      <div className="row">
        {/* A voting link signs in only its own tab, so this one stays the organiser's. */}
        <a className="button button-primary" href={BASE + link.slice(practice.url.length)} target="_blank" rel="noreferrer">
          {t('here')}
        </a>
        <CopyButton text={link} label={t('copy')} />
      </div>
    </Step>
  );
}

function Others({ practice }: PartProps): ReactNode {
  const t = useTranslations('desk.practice.others');
  const queries = useQueryClient();
  const copy = electionQuery(practice.election);
  const { data: election } = useQuery({ ...copy, enabled: !practice.is_meeting, refetchInterval: TURNOUT_EVERY_MS });
  const simulating = useMutation({
    mutationFn: simulateVoters,
    onSuccess: (now) => {
      queries.setQueryData(practiceQuery.queryKey, now);
      return queries.invalidateQueries({ queryKey: copy.queryKey });
    },
  });
  const words = { kind: kindOf(practice), count: practice.voters - 1 };
  return (
    <Step title={t('title')}>
      <p role="status">
        {t(practice.is_simulating ? 'after' : 'before', words)}{' '}
        {election && t('turnout', { voted: election.voted, total: election.roll_size })}
      </p>
      {simulating.error && <AdminProblem error={simulating.error} />}
      <div className="row">
        <Button busy={simulating.isPending} onClick={() => simulating.mutate()}>
          {simulating.isPending ? t('busy') : t('action', words)}
        </Button>
      </div>
    </Step>
  );
}

function Run({ practice }: PartProps): ReactNode {
  const t = useTranslations('desk.practice.run');
  const words = { kind: kindOf(practice) };
  return (
    <Step title={t('title', words)}>
      <p>{t('text', words)}</p>
      <div className="row">
        <ButtonLink to={adminPath(practice, practice.election)}>{t('action', words)}</ButtonLink>
        <ButtonLink to="/app/outbox" variant="quiet">
          {t('outbox')}
        </ButtonLink>
      </div>
    </Step>
  );
}

function Differences({ practice, isSecond }: PartProps & { isSecond: boolean }): ReactNode {
  const t = useTranslations('desk.practice.differences');
  const switching = useMutation({ mutationFn: () => enterPractice(practice.key, !isSecond) });
  return (
    <section className="stack-tight">
      <h2>{t('title', { kind: kindOf(practice) })}</h2>
      <ul className="practice-differences">
        <li>{t('voters')}</li>
        {practice.differences.map((difference) => difference !== 'other' && <li key={difference}>{t(difference)}</li>)}
        {practice.ballot_differences?.map((difference) => (
          <li key={difference.message}>
            <Translated {...difference} />
          </li>
        ))}
        <li>{t('changes')}</li>
        <li>{t('twoPeople')}</li>
      </ul>
      {switching.error && <AdminProblem error={switching.error} />}
      <div className="row">
        <Button busy={switching.isPending} onClick={() => switching.mutate()}>
          {t(isSecond ? 'toFirst' : 'toSecond')}
        </Button>
      </div>
    </section>
  );
}
