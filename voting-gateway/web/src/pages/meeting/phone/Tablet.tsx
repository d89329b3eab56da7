/**
 * A device that members take turns to vote on. Each one's code, session and key exist only in memory, and are dropped when they
 * finish, or walk away.
 */
import { type QueryClient, useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { createApi } from 'voting-sdk/api/http';
import { isSettled } from 'voting-sdk/meeting/castings';
import { enterWith } from 'voting-sdk/vote/enter';
import { LinkSession } from 'voting-sdk/vote/linkSession';
import { textWallet } from 'voting-sdk/vote/textWallet';
import { publicApi, send } from '../../../api/http';
import { HOME } from '../../../basePath';
import { useAccount } from '../../../session';
import { announce } from '../../../ui/announcer';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import type { Meeting } from '../api';
import { CodeForm } from './CodeForm';
import { MeetingPage } from './MeetingPage';
import { MemberView } from './MemberView';
import { createSeat, keyOf, type Seat, useCastings } from './seat';

/** How long the tablet remembers somebody who does not touch it: before they have voted, and after. */
const IDLE_MS = 90_000;
const IDLE_AFTER_VOTING_MS = 20_000;
const SIGNS_OF_LIFE = ['pointerdown', 'keydown', 'focusin', 'wheel'] as const;

async function seatOf(queries: QueryClient, id: string, secret: string): Promise<Seat> {
  const wallet = textWallet();
  const link = new LinkSession(publicApi, id, send);
  const account = await enterWith(wallet, id, secret, (code) => link.begin(code));
  return createSeat(queries, id, { accountId: account.id, signedIn: createApi(HOME, link.send), wallet, isShared: true });
}

export default function Tablet() {
  return <MeetingPage>{(meeting) => <Turns meeting={meeting} />}</MeetingPage>;
}

function Turns({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('phone.tablet');
  const queries = useQueryClient();
  const account = useAccount();
  const [seat, setSeat] = useState<Seat | null>(null);
  const forget = useCallback(() => setSeat(null), []);
  useEffect(() => {
    if (!seat) return;
    return () => {
      queries.removeQueries({ queryKey: keyOf(seat) });
      announce(t('forgotten'));
    };
  }, [seat, queries, t]);

  if (seat) return <Turn seat={seat} meeting={meeting} onEnd={forget} />;
  return (
    <>
      {account && (
        <Notice tone="warning" title={t('signedIn')}>
          <p>{t('signedInBody')}</p>
        </Notice>
      )}
      <p>{t('lead')}</p>
      <CodeForm onSecret={async (secret) => setSeat(await seatOf(queries, meeting.id, secret))} />
    </>
  );
}

function Turn({ seat, meeting, onEnd }: { seat: Seat; meeting: Meeting; onEnd: () => void }) {
  const t = useTranslations('phone.tablet');
  const states = useCastings(seat).map(({ state }) => state);
  const hasVoted = states.length > 0 && states.every(({ at }) => at === 'recorded');
  const isCasting = !states.every(isSettled);
  const patience = hasVoted ? IDLE_AFTER_VOTING_MS : IDLE_MS;

  useEffect(() => {
    let timer = setTimeout(onEnd, patience);
    const postpone = (): void => {
      clearTimeout(timer);
      timer = setTimeout(onEnd, patience);
    };
    for (const type of SIGNS_OF_LIFE) addEventListener(type, postpone);
    // The browser may keep a page that was left, and bring it back as it was.
    addEventListener('pagehide', onEnd);
    return () => {
      clearTimeout(timer);
      for (const type of SIGNS_OF_LIFE) removeEventListener(type, postpone);
      removeEventListener('pagehide', onEnd);
    };
  }, [patience, onEnd]);

  return (
    <>
      <div className="spread">
        <p className="small muted">{t('forgets', { seconds: patience / 1_000 })}</p>
        {/* Finishing now would drop a ballot that may not have arrived. */}
        <Button variant={hasVoted ? 'primary' : 'secondary'} busy={isCasting} onClick={onEnd}>
          {t('finish')}
        </Button>
      </div>
      <MemberView seat={seat} meeting={meeting} />
    </>
  );
}
