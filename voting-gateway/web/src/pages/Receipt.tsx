import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense } from 'react';
import { useTranslations } from 'use-intl';
import { Link, useParams } from 'wouter';
import '../styles/receipt.css';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { partnerOf } from 'voting-sdk/api/partner';
import { isOver } from 'voting-sdk/api/phases';
import { problemFrom } from 'voting-sdk/api/problem';
import { possiblyOutdated } from '../app/electionUpdates';
import { useLive } from '../app/live';
import { canVote, electionQuery } from '../services/elections';
import { fateQuery } from '../services/fate';
import { reduceMe } from '../services/live';
import { ownReceipt } from '../services/ownReceipt';
import { isFresh } from '../services/receipts';
import { verifiedQuery } from '../services/verifyReceipt';
import { useAccount } from '../session';
import { browserStorage } from '../storage';
import { ButtonLink } from '../ui/Button';
import { LoadedPage } from '../ui/Loaded';
import { Notice } from '../ui/Notice';
import { Page } from '../ui/Page';
import { ProblemNotice } from '../ui/problems';
import { Skeleton } from '../ui/Skeleton';
import { TimeText } from '../ui/TimeText';
import { CancelReason } from './cancelled';
import { FateNotice, isVoid } from './check/FateNotice';
import { Stub } from './check/Stub';
import { Extra, Remarks, Ruled } from './elections/Extras';
import { MissingBallots, useOwnMissing } from './elections/Restores';
import { useTranslated } from './elections/useTranslated';
import { PartnerNote } from './partner';
import { WayBack } from './shortLink';
import { LeftOutOfCount } from './vote/LeftOutOfCount';
import { readJournal } from './vote/station';
import { Unsettled } from './vote/Unsettled';
import { withQuestions } from './vote/withQuestions';

const Confirmation = lazy(() => import('./partner/Confirmation'));

const RETRY_MS = 5_000;

/** The confirmation page, with the voter's receipt. */
export default function Receipt() {
  const { id = '' } = useParams();
  const t = useTranslations('receipt');
  const about = useTranslations('election');
  const casting = useTranslations('cast');
  const account = useAccount();
  const { data, error, isLoading, isFetching, isFetchedAfterMount } = useQuery({
    ...electionQuery(id),
    // The voter must still hear of a withdrawal that came while their ballot was waiting for the network.
    refetchInterval: ({ state }) => state.error !== null && problemFrom(state.error).isTransient && RETRY_MS,
  });
  const election = useTranslated(data);
  const live = useLive('me', reduceMe);
  const hash = live.data?.find((own) => own.election_id === id)?.ballot_hash;
  const accountId = account?.id ?? '';
  const receipt = useQuery({
    queryKey: ['receipt', accountId, id, hash],
    queryFn: () => ownReceipt(accountId, id, hash),
    // The stored receipt stays on the page when the gateway names the same ballot.
    placeholderData: (shown) => (shown?.receipt.ballot_hash === hash ? shown : undefined),
  });
  const own = receipt.data?.receipt;
  const verified = useQuery(verifiedQuery(own));
  const verdict = verified.data?.check.verdict;
  const canStaySealed = !!election?.sealing && isOver(election.phase);
  // Otherwise only a strike or a cancellation can undo a ballot, and the standing tells of those.
  const canBeUndone = election?.revote === 'last-counts' || !!election?.paper || !!election?.meeting || canStaySealed;
  const fate = useQuery(fateQuery(canBeUndone ? own?.ballot_hash : undefined, [hash, election?.phase, election?.standing?.paper]));
  const path = `/app/elections/${id}`;
  const back = { to: path, label: election?.title ?? about('title') };
  const { missing, isChecking, isReplaced } = useOwnMissing(election);
  const standing = election?.standing;
  const onPaper = standing?.paper && <Extra part="standing" of={standing.paper} />;
  const mayVote = canVote({ standing });
  const toResult = election?.phase === 'published' && (
    <p className="no-print">
      <Link href={`${path}/result`}>{about('result')}</Link>
    </p>
  );

  if (error && problemFrom(error).code === 'unknown_election') return <Extra part="oldReceipt" id={id} />;
  // After a restore, a stored receipt alone does not mean that the user has voted.
  if (election?.restores && isChecking) return <Skeleton />;
  if (missing.some((ballot) => !isReplaced(ballot))) {
    return (
      <Page key="lost" title={t('lostTitle')} mark="danger" narrow>
        <MissingBallots election={election} />
        <div>
          <ButtonLink to={mayVote ? `${path}/vote` : path} variant="primary" large>
            {t(mayVote ? 'toVote' : 'toElection')}
          </ButtonLink>
        </div>
      </Page>
    );
  }
  if (standing?.status === 'cancelled') {
    return (
      <Page key="cancelled" title={about('reasons.cancelled.title')} lead={about('reasons.cancelled.body')} back={back} narrow>
        <CancelReason of={election?.cancel_reason}>{(reason) => about('cancelReason', { reason })}</CancelReason>
        <Remarks of={{ id, replaced_by: election?.replaced_by }} />
        {own && <Stub receipt={own} election={election} />}
        <WayBack />
      </Page>
    );
  }
  if (standing?.status === 'struck') {
    return (
      <Page key="struck" title={election?.title ?? about('title')} back={back} narrow>
        <Ruled part="struck" election={election} />
        {own && <Stub receipt={own} election={election} />}
        {toResult}
        <WayBack />
      </Page>
    );
  }
  if (own && !isFresh(own) && (isLoading || fate.isLoading)) return <Skeleton />;
  // The stub asks again after a failure, and must stay on the page meanwhile.
  if (verified.isLoading && !verified.isFetched) return <Skeleton />;
  if (own && verdict === 'invalid') {
    return (
      <Page key="unproven" title={casting('unprovenTitle')} lead={casting('unprovenBody')} mark="danger" back={back} narrow>
        <Stub receipt={own} election={election} />
        <WayBack />
      </Page>
    );
  }
  // Somebody who has voted on paper has still voted, and is told below which ballot counts.
  if (own && isVoid(fate.data) && fate.data !== 'replaced-by-paper') {
    return (
      <Page key="void" title={t('voidTitle')} mark="danger" back={back} narrow>
        <FateNotice fate={fate.data} />
        {mayVote && (
          <div>
            <ButtonLink to={`${path}/vote`}>{t('toVote')}</ButtonLink>
          </div>
        )}
        <Stub receipt={own} election={election} />
        {toResult}
        <WayBack />
      </Page>
    );
  }
  const isContradicted = own !== undefined && !isFresh(own) && hash !== undefined && hash !== own.ballot_hash;
  // The voter may take this receipt for that of a later ballot, which they left before it was recorded.
  const isLast = readJournal(`${accountId}.${id}`).length === 0;
  const counts = isLast && verdict === 'recorded' && (fate.data ? fate.data === 'counts' : !fate.error && !isContradicted);
  // A ballot that had to wait for the network is sent as it was, even if somebody on it has withdrawn meanwhile.
  const withdrawals = election?.withdrawals ?? [];
  // Only a ballot that may be out of date waits for the answer, so that the page does not shift for everybody else.
  const awaitsNews = possiblyOutdated.has(id) && isFetching && !isFetchedAfterMount;
  const mayHaveMissedWithdrawal = !!election?.sealing && (error !== null || awaitsNews);
  const isDone = counts && !onPaper && standing?.proxies_left === 0 && withdrawals.length === 0 && !mayHaveMissedWithdrawal;
  // The gateway may be about to name a ballot that was cast on another device.
  if (receipt.data === null && !live.data && !live.error && !live.stale) return <Skeleton />;
  return (
    <LoadedPage query={receipt} title={t('title')}>
      {(found) =>
        found ? (
          <Page
            title={found.isFromElsewhere ? back.label : t('title')}
            lead={found.isFromElsewhere ? t('notFromHere') : isDone && t('lead')}
            mark={counts && !found.isFromElsewhere ? 'success' : undefined}
            narrow
          >
            <Unsettled id={id}>
              <p>{t('another')}</p>
            </Unsettled>
            {onPaper || <FateNotice fate={fate.data} />}
            <LeftOutOfCount withdrawals={withQuestions(withdrawals, election?.contests)} isCounted={counts} />
            {fate.error && <ProblemNotice error={fate.error} onRetry={() => void fate.refetch()} />}
            {election?.proxies && <Extra part="proxies" election={election} brief isAfterOwn />}
            {election?.phase === 'open' && (
              <div className="no-print">
                <p>
                  {hasFixedDates(election)
                    ? t.rich('next', { time: () => <TimeText iso={election.closes_at} /> })
                    : t('nextByHand')}
                </p>
                {/* The standing may still be from before the ballot. */}
                {mayVote && election.revote === 'last-counts' && (
                  <p>
                    {t('revote')} <Link href={`${path}/vote`}>{t('toVote')}</Link>
                  </p>
                )}
              </div>
            )}
            {toResult}
            <WayBack isMain={!standing?.proxies_left} />
            <Suspense>{!browserStorage.works() && <Extra part="noStorage" of="receipt" />}</Suspense>
            <Stub
              receipt={found.receipt}
              election={election}
              confirmation={
                election &&
                partnerOf(election.sealing) && (
                  <Suspense>
                    <Confirmation election={election} receipt={found.receipt} />
                  </Suspense>
                )
              }
            />
            <Suspense>{election && <PartnerNote election={election} parts={['alarms', 'link']} />}</Suspense>
            {election && <Remarks of={election} isLater />}
            <MissingBallots election={election} showsReplaced />
            <p className="no-print">
              <Link href="/app/elections">{t('toElections')}</Link>
            </p>
          </Page>
        ) : (
          <Page title={t(onPaper ? 'title' : 'missingTitle')} back={back} narrow>
            {onPaper || (
              <Notice title={t(election?.hasVoted ? 'elsewhereTitle' : 'notVotedTitle')}>
                <p>{t(election?.hasVoted ? 'elsewhereBody' : 'notVotedBody')}</p>
                <ButtonLink to={election?.hasVoted ? '/app/check' : path}>
                  {t(election?.hasVoted ? 'toCheck' : 'toElection')}
                </ButtonLink>
              </Notice>
            )}
            {toResult}
            <WayBack />
          </Page>
        )
      }
    </LoadedPage>
  );
}
