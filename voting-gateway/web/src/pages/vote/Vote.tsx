/** The voting flow: a page per question → review → casting → receipt. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { lazy, Suspense, useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { Redirect, useLocation, useParams, useSearch } from 'wouter';
import '../../styles/vote.css';
import type { Account, Contest, Election } from 'voting-sdk/api/types';
import { useLive } from '../../app/live';
import { useRefetchOnNewWording } from '../../app/electionUpdates';
import { preload, preloadedOr } from '../../app/preload';
import { withTexts } from '../../i18n/sections';
import { currentContests } from 'voting-sdk/api/elections';
import { canVote, electionQuery } from '../../services/elections';
import { reduceMe } from '../../services/live';
import { wallet } from '../../services/wallet';
import { useAccount } from '../../session';
import { tabStorage } from '../../storage';
import { isolate } from '../../ui/format';
import { LoadedPage } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { Skeleton } from '../../ui/Skeleton';
import { absent } from 'voting-sdk/ballot/absent';
import { type Castings, contentOf, type FilledBallot } from 'voting-sdk/vote/castings';
import type { CertifiedSealing } from 'voting-sdk/vote/sealed/certified';
import { Extra, linked, QuestionTerms, Remarks, Ruled, Wording } from '../elections/Extras';
import { OwnWeight } from '../elections/OwnWeight';
import { GoneElection, MissingBallots } from '../elections/Restores';
import { Secrecy } from '../elections/Secrecy';
import { useTranslated } from '../elections/useTranslated';
import { Choose } from './Choose';
import { corrected } from './corrected';
import { EarlierFate } from './EarlierFate';
import { LeftOut } from './LeftOut';
import type { ReviewProps } from './Paper';
import { noteRecorded } from './recorded';
import { Review } from './Review';
import { issueOf, selectionOf, withdrawnIn, withoutWithdrawn } from './selection';
import { usePrepared } from './useCastings';
import { useDrafts } from './useDrafts';
import { useOptionOrder } from './useOptionOrder';
import { useOwnBallot } from './useOwnBallot';

const CastProgress = lazy(preloadedOr('CastProgress', () => import('./CastProgress')));
const SealedReview = lazy(() => withTexts('sealed', () => import('./sealed/SealedReview')));

export default function Vote() {
  const { id = '' } = useParams();
  const t = useTranslations('vote');
  const query = useQuery({ ...electionQuery(id), staleTime: Infinity });
  const account = useAccount();
  if (query.data?.meeting) return <Redirect to={`/app/meetings/${query.data.meeting}`} replace />;
  if (query.data?.replaced_by) return <Extra part="forward" from={id} to={query.data.replaced_by} />;
  return (
    <LoadedPage query={query} title={t('title')} ifNotFound={<GoneElection id={id} />}>
      {(election) => account && <Voting key={`${account.id} ${id}`} election={election} account={account} />}
    </LoadedPage>
  );
}

interface ReviewingProps extends Omit<ReviewProps, 'cast' | 'dispatch'> {
  castings: Castings;
  ballot: FilledBallot;
  certified: CertifiedSealing | null;
  /** The address of the last question. */
  back: string;
}

function Reviewing({ castings, ballot, certified, back, ...paper }: ReviewingProps) {
  const t = useTranslations('vote');
  const props = { ...paper, ...usePrepared(castings, ballot) };
  const { at } = props.cast;
  // These pages are in the chunk that has verified the election, so they cost no request, and appear without a stand-in.
  useEffect(() => {
    if (at === 'prepared') void Promise.allSettled([preload('CastProgress', import('./CastProgress')), preload('Receipt', import('../Receipt'))]);
  }, [at]);
  const isTest = at === 'opening' || at === 'tested';
  return (
    <Page key={isTest ? 'test' : 'review'} title={t(isTest ? 'testTitle' : 'reviewTitle')} back={isTest ? undefined : { to: back, label: t('back') }} narrow>
      {paper.election.sealing ? (
        <Suspense fallback={<Skeleton />}>
          <SealedReview {...props} certified={certified} />
        </Suspense>
      ) : (
        <Review {...props} />
      )}
    </Page>
  );
}

function Voting({ election: listed, account }: { election: Election; account: Account }) {
  const t = useTranslations();
  const election = useTranslated(corrected(useOptionOrder(account.id, listed)));
  const queries = useQueryClient();
  const [location, navigate] = useLocation();
  const search = new URLSearchParams(useSearch());
  const contests = currentContests(election);
  const { reached, draftOf: storedDraftOf, change, pass, forget } = useDrafts(account.id, election);
  const draftOf = (place: number) => withoutWithdrawn(storedDraftOf(place), withdrawnIn(contests[place] as Contest));
  // A place is an index into the election's contests, and a step one into this voter's questions.
  const asked = [...contests.keys()].filter((place) => listed.standing?.contests[place]);
  const { castings, casting, isReady, certified } = useOwnBallot(account.id, listed);
  const cast = casting?.state;

  // The URL holds the step, so that the Back button returns to the previous one.
  const addressOf = (step: number): string => (step === 0 ? location : step < asked.length ? `${location}?question=${step + 1}` : `${location}?step=review`);
  // A voter whose choice was withdrawn must revisit that question, or it would silently become blank.
  const open = asked.findIndex((place) => place >= reached || issueOf(contests[place] as Contest, draftOf(place)) !== null || draftOf(place) !== storedDraftOf(place));
  const wantsReview = search.get('step') === 'review';
  const barred = !canVote(election);
  const reviewing = wantsReview && open === -1 && !barred;
  const requested = wantsReview ? open : (Number(search.get('question')) || 1) - 1;
  const passed = asked.filter((place) => place < reached).length;
  const step = Math.max(0, Math.min(requested, passed, asked.length - 1));
  const place = asked[step] ?? -1;
  const contest = contests[place];

  // An option withdrawn during voting is disabled and removed from the draft.
  useRefetchOnNewWording(listed, reviewing);
  // Connect before casting, so that progress events arrive in time.
  useLive(reviewing || casting ? 'me' : null, reduceMe);

  useEffect(() => {
    // A refusal says when voting closed or that it was cancelled, and the next one needs the voter's new standing.
    if (cast?.at === 'refused') void queries.invalidateQueries({ queryKey: ['election', election.id] });
    if (cast?.at !== 'recorded') return;
    noteRecorded(queries, election, cast);
    navigate(`/app/elections/${election.id}/receipt`, { replace: true });
  }, [cast?.at, election.id, navigate, queries]);

  if (casting) return <CastProgress election={election} castings={castings} casting={casting} />;
  if (!isReady) return <Skeleton />;
  if (barred || !contest) return <Redirect to={`/app/elections/${election.id}`} replace />;
  if (reviewing) {
    const selections = contests.map((one, at) => (asked.includes(at) ? selectionOf(one, draftOf(at)) : absent()));
    const ballot = { slot: { vote: listed.id, proxy: 0 }, election: listed, selections };
    return (
      <Reviewing
        key={contentOf(ballot)}
        {...{ castings, ballot, certified, election, asked, draftOf }}
        back={addressOf(asked.length - 1)}
        onChange={(of) => navigate(addressOf(asked.indexOf(of)))}
        onCast={() => {
          castings.cast(ballot);
          forget();
        }}
      />
    );
  }
  const several = asked.length > 1;
  return (
    <Page
      key={place}
      title={contest.title}
      back={step === 0 ? { to: `/app/elections/${election.id}`, label: t('vote.about') } : { to: addressOf(step - 1), label: t('vote.back') }}
      over={
        (several || contest.title !== election.title) && (
          <p className="muted">{several ? `${isolate(election.title)} · ${t('vote.question', { number: step + 1, count: asked.length })}` : election.title}</p>
        )
      }
      narrow
    >
      {step === 0 && <EarlierFate election={election} />}
      {step === 0 && election.hasVoted && !election.standing?.paper && <Extra part="again" id={election.id} />}
      <Suspense>{step === 0 && (wallet.isInMemory() || !tabStorage.works()) && <Extra part="noStorage" of="ballot" />}</Suspense>
      {step === 0 && <MissingBallots election={election} />}
      {step === 0 && election.standing?.paper && <Extra part="standing" of={election.standing.paper} />}
      {contest.gone && draftOf(place) !== storedDraftOf(place) && <LeftOut withdrawals={contest.gone} />}
      <Remarks of={election} question={place} isLater={step > 0} />
      <Wording contest={contest} />
      <Choose
        contest={contest}
        draft={draftOf(place)}
        onChange={(draft) => change(place, draft)}
        onContinue={() => {
          pass(place, draftOf(place));
          // After changing one answer, return directly to the review.
          navigate(addressOf(passed < asked.length ? step + 1 : asked.length));
        }}
      >
        {/* Name the voter, because several may share a mailbox. */}
        {step === 0 && account.election_id && account.name && <p>{t('enter.hello', { name: isolate(account.name) })}</p>}
        {step === 0 && <OwnWeight election={election} />}
        <QuestionTerms election={election} contest={contest} isAsked />
      </Choose>
      {step === 0 && election.description && <p className="lead">{linked(election.description)}</p>}
      {contest.rules && <Ruled part="rules" id={election.id} place={place} />}
      {step === 0 && election.proxies && <Extra part="proxies" election={election} brief />}
      {step === 0 && election.sealing && (
        <div className="small muted">
          <Secrecy election={election} />
        </div>
      )}
    </Page>
  );
}
