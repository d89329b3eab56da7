/** A member's page for a meeting. Their voting link leads here. */
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { enterWith } from 'voting-sdk/vote/enter';
import { Link } from 'wouter';
import { wallet } from '../../../services/wallet';
import { session, useAccount } from '../../../session';
import { Skeleton } from '../../../ui/Skeleton';
import { Erased } from '../../erasure';
import { hasMinutes, type Meeting } from '../api';
import { CodeForm } from './CodeForm';
import { MeetingPage } from './MeetingPage';
import { MemberView } from './MemberView';
import { useOwnSeat } from './seat';

export default function Phone() {
  const t = useTranslations('phone');
  const account = useAccount();
  // A sign-in empties the cache of responses after this render, so the page starts afresh in the next one.
  const [shownTo, setShownTo] = useState(account?.id);
  useEffect(() => setShownTo(account?.id), [account?.id]);
  if (shownTo !== account?.id) return <Skeleton />;
  return (
    <MeetingPage>
      {(meeting) => (
        <>
          {account && (account.election_id ?? meeting.id) === meeting.id ? (
            <Own meeting={meeting} accountId={account.id} />
          ) : (
            <Entrance id={meeting.id} />
          )}
          {hasMinutes(meeting) && (
            <p>
              <Link href={`/app/meetings/${meeting.id}/minutes`}>{t('minutes')}</Link>
            </p>
          )}
          <Erased election={meeting} />
        </>
      )}
    </MeetingPage>
  );
}

function Own({ meeting, accountId }: { meeting: Meeting; accountId: string }) {
  const seat = useOwnSeat(meeting.id, accountId);
  return <MemberView seat={seat} meeting={meeting} code={session.linkCode()} stranger={<Entrance id={meeting.id} />} />;
}

function Entrance({ id }: { id: string }) {
  const t = useTranslations('phone');
  return (
    <>
      <p>{t('enter')}</p>
      <CodeForm onSecret={(secret) => enterWith(wallet, id, secret, (code) => session.enter({ electionId: id, code }))} />
    </>
  );
}
