/** The result of one election: live while it runs, then final and verified. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Link, useParams } from 'wouter';
import '../../styles/elections.css';
import '../../styles/result.css';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Election, ElectionResult } from 'voting-sdk/api/types';
import { useRefetchOnChange } from '../../app/phaseUpdates';
import { LiveNote } from '../../app/LiveNote';
import { useLive } from '../../app/live';
import { electionQuery } from '../../services/elections';
import { reduceResult } from '../../services/live';
import { isAccounted, isComplete, resultsQuery } from '../../services/results';
import { announce } from '../../ui/announcer';
import { Button, ButtonLink } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Details } from '../../ui/Details';
import { LoadedPage } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { Skeleton } from '../../ui/Skeleton';
import { CancelReason } from '../cancelled';
import { Remarks, Ruled } from '../elections/Extras';
import { Turnout } from '../elections/Turnout';
import { useTranslated } from '../elections/useTranslated';
import { allWithdrawals, WithdrawnOptions } from '../elections/WithdrawnOptions';
import { PaperWait } from '../paper';
import { PartnerNote } from '../partner';
import { Restores } from '../restore/Restores';
import { ResultNote, SealingCard } from '../sealed';
import { isHidden, pollInterval } from '../sealed/sealing';
import { corrected as withCorrections } from '../vote/corrected';
import { type Account, withTextsOf } from './account';
import { BallotFiles } from './BallotFiles';
import { ContestView } from './ContestView';
import { Level } from './Level';
import { MinutesButton } from './MinutesButton';
import { isPartial, partOf, withMarksOf } from './outcome';
import { ReplacedElsewhere, useReplacedElsewhere } from './ReplacedElsewhere';
import { PostsWithoutVote, Sentences } from './Sentences';
import { SheetButton } from './SheetButton';
import { UnitsNote } from './UnitsNote';
import { useCorrectedNames } from './useNames';

/** How often figures are fetched when the live connection is down, or the result is not final yet. */
const POLL_MS = 10_000;
/** The shortest interval between announcements to screen readers. */
const ANNOUNCE_MS = 30_000;

export default function Result() {
  const { id = '' } = useParams();
  const t = useTranslations('result');
  const election = useQuery({ ...electionQuery(id), refetchInterval: ({ state }) => pollInterval(state.data), select: withCorrections });
  return (
    <LoadedPage query={election} title={t('title')}>
      {(found) => <Stage election={found} />}
    </LoadedPage>
  );
}

/** Chooses the view for the election's phase. */
function Stage({ election }: { election: Election }) {
  useRefetchOnChange(election);
  if (isCancelled(election.phase)) return <Cancelled election={election} />;
  return isHidden(election) || election.awaits_paper ? <Uncounted election={election} /> : <Figures election={election} />;
}

function Cancelled({ election }: { election: Election }) {
  const { title } = useTranslated(election);
  const t = useTranslations();
  const path = `/app/elections/${election.id}`;
  return (
    <Page title={t('result.title')} back={{ to: path, label: title }}>
      <Notice title={t('election.reasons.cancelled.title')}>
        <p>{t('election.reasons.cancelled.body')}</p>
        <CancelReason of={election.cancel_reason}>{(reason) => t('election.cancelReason', { reason })}</CancelReason>
      </Notice>
      <PartnerNote election={election} parts={['alarms', 'link']} />
      <Remarks of={{ id: election.id, replaced_by: election.replaced_by }} />
    </Page>
  );
}

/** A sealed election before decryption, or any whose paper ballots are not counted. It has no result to request yet. */
function Uncounted({ election }: { election: Election }) {
  const t = useTranslations('result');
  const { id, phase, title } = useTranslated(election);
  return (
    <Page title={t('title')} back={{ to: `/app/elections/${id}`, label: title }}>
      {election.awaits ? (
        <Ruled part="awaited" decision={election.awaits} />
      ) : election.awaits_paper ? (
        <PaperWait election={election} />
      ) : (
        <ResultNote election={election} />
      )}
      {election.struck && <Ruled part="strikes" election={election} />}
      <PartnerNote election={election} parts={['alarms', 'link']} />
      <Turnout phase={phase} voted={election.voted} roll={election.roll_size} isOnlineOnly={!!election.paper} />
      {election.sealing && (
        <Details>
          <SealingCard election={election} />
        </Details>
      )}
    </Page>
  );
}

function useAnnounceVotes(count: number | undefined): void {
  const t = useTranslations('result');
  const last = useRef<{ count: number; at: number } | null>(null);
  useEffect(() => {
    if (count === undefined) return;
    const now = Date.now();
    if (last.current === null) last.current = { count, at: now };
    if (last.current.count === count) return;
    const wait = Math.max(0, last.current.at + ANNOUNCE_MS - now);
    const timer = setTimeout(() => {
      last.current = { count, at: Date.now() };
      announce(t('said', { count }));
    }, wait);
    return () => clearTimeout(timer);
  }, [count, t]);
}

/** A count is only called final if it is public, and the last word on its questions. */
function stageOf(election: Election, { final, phase, outcomes }: ElectionResult) {
  if (!final) return isOver(phase) ? 'counting' : 'live';
  if (phase === 'tallied' && election.phase !== 'published') return 'unpublished';
  return election.contests.some((_, contest) => isPartial(partOf(outcomes, election.id, contest))) ? 'round' : 'final';
}

/** Whether a published count waits for a casting vote, or for the result of a further round. */
const isAwaiting = (result: ElectionResult | undefined): boolean =>
  result?.phase === 'published' && (result.outcomes ?? []).some(({ awaits }) => awaits !== undefined);

/** The live channel ends with the published count, so only a request tells of what came after it. */
function newerOf(live: ElectionResult | undefined, fetched: ElectionResult | undefined): ElectionResult | undefined {
  if (isAwaiting(live) && fetched?.phase === 'published') return fetched;
  return live ?? fetched;
}

function Figures({ election }: { election: Election }) {
  const t = useTranslations();
  const live = useLive<ElectionResult | undefined>(`election:${election.id}:results`, reduceResult);
  const query = useQuery({
    ...resultsQuery(election.id),
    refetchInterval: ({ state: { data, error } }) => {
      const isBehind = (live.lost || live.data === undefined) && !isComplete(data);
      return (isBehind || isAwaiting(newerOf(live.data, data))) && !error ? POLL_MS : false;
    },
  });
  const fetched = query.data && isAccounted(query.data) ? query.data : undefined;
  const result = live.lost ? (fetched ?? live.data) : newerOf(live.data, fetched);
  useAnnounceVotes(result?.total_votes);
  const { title } = useTranslated(election);
  const back = { to: `/app/elections/${election.id}`, label: title };

  if (!result) {
    const hidden = query.error && problemFrom(query.error).code === 'results_hidden';
    return (
      <Page title={t('result.title')} back={back}>
        {hidden ? (
          <Hidden election={election} />
        ) : query.error ? (
          <ProblemNotice error={query.error} onRetry={() => void query.refetch()} />
        ) : (
          <Skeleton />
        )}
      </Page>
    );
  }
  const stage = stageOf(election, result);
  return (
    <Page
      title={t('result.titleOf', { title })}
      back={back}
      over={
        <div>
          <span className={`chip chip-${stage === 'final' ? 'final' : 'open'}`}>{t(`result.${stage}`)}</span>
        </div>
      }
      lead={t(`result.${stage}Lead`)}
    >
      {!result.final && <LiveNote stale={live.stale} since={live.lost || !live.since ? query.dataUpdatedAt : live.since} />}
      <Body election={election} result={result} />
    </Page>
  );
}

function Hidden({ election }: { election: Election }) {
  const t = useTranslations('result');
  // A sealed result that is counted and not published waits for the organiser.
  if (election.sealing && election.phase === 'tallied') {
    return (
      <Notice title={t('heldTitle')}>
        <p>{t('heldBody')}</p>
      </Notice>
    );
  }
  const isLate = election.results === 'after-close';
  return (
    <Notice title={t(isLate ? 'lateTitle' : 'hiddenTitle')}>
      <p>{t(isLate ? 'lateBody' : 'hiddenBody')}</p>
      {election.reason === undefined && (
        <ButtonLink to={`/app/elections/${election.id}`} variant="primary">
          {t('toVote')}
        </ButtonLink>
      )}
    </Notice>
  );
}

function Body({ election: given, result }: { election: Election; result: ElectionResult }) {
  const t = useTranslations('result');
  const election = useTranslated(given);
  const replacedElsewhere = useReplacedElsewhere(given, result);
  const { outcomes } = result;
  const partIn = ({ contest }: Account) => partOf(outcomes, election.id, contest);
  const corrected = useCorrectedNames(given.corrections);
  const shown = (account: Account): Account => corrected(account, withTextsOf(election, account));
  const counted = result.accounts?.map(shown) ?? [];
  const accounts = result.accounts?.map((account) => shown(withMarksOf(partIn(account), account))) ?? [];
  return (
    <>
      {election.awaits && <Ruled part="awaited" decision={election.awaits} />}
      <PostsWithoutVote posts={result.posts_without_vote} />
      <Sentences election={election.id} accounts={counted} outcomes={outcomes} />
      <UnitsNote election={election} />
      <PartnerNote election={election} parts={['alarms', 'objections']} />
      <Restores election={election} />
      <Remarks of={election} />
      <ReplacedElsewhere voters={replacedElsewhere} />
      {election.struck && <Ruled part="strikes" election={election} />}
      {allWithdrawals(election).length > 0 && (
        <dl className="facts">
          <WithdrawnOptions withdrawals={allWithdrawals(election)} />
        </dl>
      )}
      <div className="card">
        <Turnout
          phase={result.phase}
          voted={result.total_votes}
          roll={election.roll_size}
          isOnlineOnly={!!election.paper && result.phase === 'open'}
        />
      </div>
      {accounts.map((account) => (
        <ContestView
          key={account.contest}
          election={election}
          account={account}
          working={result.contests[account.contest]}
          isPartial={isPartial(partIn(account))}
        />
      ))}
      <div className="small muted stack-tight">
        <p>
          <Level election={election} />
        </p>
        <PartnerNote election={election} parts={['link']} />
      </div>
      <div className="row no-print">
        {result.final && <MinutesButton id={election.id} />}
        <Button onClick={() => print()}>{t('print')}</Button>
        <CopyButton text={location.href} label={t('shareLink')} />
      </div>
      {result.final && (
        <p className="no-print">
          <SheetButton
            election={election}
            accounts={accounts}
            counted={counted}
            outcomes={outcomes}
            posts={result.posts_without_vote}
            contests={result.contests}
          />
        </p>
      )}
      {result.final && <BallotFiles election={given} />}
      <Details>
        {result.final && <ResultNote election={election} final />}
        {result.report && (
          <dl className="facts">
            <dt>{t('report')}</dt>
            <dd className="mono">{result.report}</dd>
          </dl>
        )}
        <p>
          <Link href={`/app/elections/${election.id}/board`}>{t('board')}</Link>
        </p>
      </Details>
    </>
  );
}
