/** Where the link in a call for nominations leads. Once there is a ballot, it leads on to that. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { secretOfLink } from 'voting-sdk/vote/link';
import { Redirect, useLocation, useParams } from 'wouter';
import { session, useAccount } from '../../session';
import { LoadedPage } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { Skeleton } from '../../ui/Skeleton';
import { ballotPath, editPath, listPath, proposePath } from './addresses';
import { Edit } from './Edit';
import { isOpen } from './facts';
import { forgetNomineeToken, keepNomineeToken, useNomineeToken } from './nomineeToken';
import { Overview } from './Overview';
import { ProposeCandidate, ProposeMotion } from './Propose';
import { LeaveQuestion, SendingNotice } from './SendingNotice';
import { SendingContext, useSender } from './sending';
import { AccessContext, type NominationList, nominationsQuery, useAccess } from './service';

/** Seconders often stand side by side, and watch the number. */
const POLL_MS = 30_000;

/** `#main` is the target of the link that skips to the content. */
const currentSecret = (): string => (location.hash === '#main' ? '' : secretOfLink(location.hash));

export default function Nominations(): ReactNode {
  const { id = '' } = useParams();
  const [, navigate] = useLocation();
  const account = useAccount();
  const [secret, setSecret] = useState(currentSecret);
  const [isByLink, setIsByLink] = useState(false);
  // A link that differs from this tab's only in its fragment does not load the page again.
  useEffect(() => {
    const follow = (): void => setSecret(currentSecret());
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  useEffect(() => {
    if (secret === '') return;
    const arrive = (): void => {
      // The next person at this device must not find the secret in the history.
      navigate(listPath(id), { replace: true });
      setIsByLink(true);
      setSecret('');
    };
    // The page for codes explains why one does not work, and whom to ask.
    enter(id, secret).then(arrive, () => navigate(`/vote/${id}#${secret}`, { replace: true }));
  }, [id, secret, navigate]);
  // A sign-in empties the cache of responses after this render, so the page starts afresh in the next one.
  const [shownTo, setShownTo] = useState(account?.id);
  useEffect(() => setShownTo(account?.id), [account?.id]);
  const token = useNomineeToken(id);
  const access = useMemo(() => ({ id, token }), [id, token]);
  if (secret !== '' || shownTo !== account?.id) return <Skeleton />;
  if (!token && (!account || (account.election_id ?? id) !== id)) return <Redirect to={`/vote/${id}`} replace />;
  return (
    <AccessContext value={access}>
      <Loader key={token} isByLink={isByLink} />
    </AccessContext>
  );
}

async function enter(id: string, secret: string): Promise<void> {
  if (secret.startsWith('nominee.')) return keepNomineeToken(id, secret);
  forgetNomineeToken();
  await session.enter({ electionId: id, code: secret });
}

function Loader({ isByLink }: { isByLink: boolean }): ReactNode {
  const t = useTranslations('nominate');
  const access = useAccess();
  const sending = useSender();
  const query = useQuery({ ...nominationsQuery(access), refetchInterval: ({ state }) => (state.data ? POLL_MS : false) });
  const isRefused = query.error !== null && [401, 403].includes(problemFrom(query.error).status);
  if (access.token && (isRefused || query.data === null)) return <Page title={t('dead.title')} lead={t('dead.body')} narrow />;
  const pageFor = (list: NominationList | null): ReactNode => {
    if (list !== null && !(isByLink && isForVoting(list))) return <View list={list} />;
    if (sending.state.at === 'idle') return <Redirect to={ballotPath(access.id)} replace />;
    // They must first learn what has become of their last step.
    return (
      <Page title={t('title')} narrow>
        <SendingNotice />
      </Page>
    );
  };
  return (
    <SendingContext value={sending}>
      <LoadedPage query={query} title={t('title')}>
        {pageFor}
      </LoadedPage>
      <LeaveQuestion />
    </SendingContext>
  );
}

/** Whether somebody who opens their link has come to vote. One whose nomination was refused may have come for the reason. */
const isForVoting = (list: NominationList): boolean =>
  list.announced && !isOpen(list) && list.me?.member === true && !list.nominations.some(({ reason }) => reason);

function View({ list }: { list: NominationList }): ReactNode {
  const [path] = useLocation();
  const { election: id } = list;
  const edited = list.nominations.find(({ number, mine }) => path === editPath(id, number) && (mine.nominee || mine.proposer));
  const post = list.posts.find(({ number }) => path === proposePath(id, number));
  // A form stays when its deadline passes, so that nobody's text vanishes. The gateway then refuses it.
  if (edited) return <Edit key={edited.number} list={list} nomination={edited} />;
  if (post && list.me?.member) return <ProposeCandidate key={post.number} list={list} post={post} />;
  if (path === proposePath(id) && list.for_motions && list.me?.member) return <ProposeMotion list={list} />;
  return <Overview list={list} />;
}
