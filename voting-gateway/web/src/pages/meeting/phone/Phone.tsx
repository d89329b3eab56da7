/** A member's page for a meeting. Their voting link leads here. */
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { enterWith } from 'voting-sdk/vote/enter';
import { Link } from 'wouter';
import { ErrorBoundary } from '../../../app/ErrorBoundary';
import { wallet } from '../../../services/wallet';
import { session, useAccount, useSession } from '../../../session';
import { Page } from '../../../ui/Page';
import { Skeleton } from '../../../ui/Skeleton';
import { Erased } from '../../erasure';
import { useErasedAt } from '../../erasure/service';
import { Calls } from '../../nominations/Calls';
import { WayBack } from '../../shortLink';
import { hasMinutes, type Meeting } from '../api';
import { MeetingNotice } from '../notice/MeetingNotice';
import { CodeForm } from './CodeForm';
import { Inbox } from './inbox';
import { MeetingPage } from './MeetingPage';
import { MemberView } from './MemberView';
import { isAwaited } from './order';
import { useOwnSeat } from './seat';

export default function Phone() {
  const t = useTranslations('phone');
  const account = useAccount();
  const { status } = useSession();
  // A sign-in empties the cache of responses after this render, so the page starts afresh in the next one.
  const [shownTo, setShownTo] = useState(account?.id);
  useEffect(() => setShownTo(account?.id), [account?.id]);
  if (shownTo !== account?.id) return <Skeleton />;
  // A link's session cannot be resumed. A dialog says so, and the meeting could only report failed requests behind it.
  if (status === 'expired' && account?.election_id) return <Page title={t('title')} narrow />;
  return <Visit />;
}

/** The page for as long as the same person is signed in, or nobody. */
function Visit() {
  const t = useTranslations('phone');
  const account = useAccount();
  const [inbox] = useState(() => new Inbox());
  return (
    <MeetingPage onCall={account ? inbox.receive : undefined}>
      {(meeting) => (
        <>
          {account && (account.election_id ?? meeting.id) === meeting.id ? (
            <Own meeting={meeting} accountId={account.id} inbox={inbox} />
          ) : (
            <Entrance meeting={meeting} />
          )}
          {hasMinutes(meeting) && (
            <p>
              <Link href={`/app/meetings/${meeting.id}/minutes`}>{t('minutes')}</Link>
            </p>
          )}
          <Erased election={meeting} />
          <WayBack />
        </>
      )}
    </MeetingPage>
  );
}

function Own({ meeting, accountId, inbox }: { meeting: Meeting; accountId: string; inbox: Inbox }) {
  const seat = useOwnSeat(meeting.id, accountId, inbox);
  // The seat outlives a part that fails to load, so its ballots are still sent.
  return (
    <ErrorBoundary>
      {meeting.phase === 'scheduled' && <Calls only={meeting.id} />}
      <MemberView seat={seat} meeting={meeting} code={session.linkCode()} stranger={<Entrance meeting={meeting} />} />
    </ErrorBoundary>
  );
}

function Entrance({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('phone');
  const { id, phase } = meeting;
  const erasedAt = useErasedAt(meeting);
  // An erasure ends all links and codes.
  if (erasedAt !== undefined) return null;
  const hasEnded = ['closed', 'published', 'cancelled'].includes(phase);
  return (
    <>
      <p>{t(hasEnded ? 'over' : 'enter')}</p>
      <CodeForm
        action={hasEnded ? t('signIn') : undefined}
        onSecret={(secret) => enterWith(wallet, id, secret, (code) => session.enter({ electionId: id, code }))}
      />
      {isAwaited(meeting) && <MeetingNotice meeting={meeting} isDescribed />}
    </>
  );
}
