import { lazy, useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import type { Election, VoterStanding } from 'voting-sdk/api/types';
import { loginPath } from '../../app/Guard';
import { withTexts } from '../../i18n/sections';
import { canVote } from '../../services/elections';
import { isForeign, loadReceipt } from '../../services/receipts';
import { useAccount } from '../../session';
import { isOwnAccount, realAddress } from '../../session/person';
import { announce } from '../../ui/announcer';
import { ButtonLink } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { RelativeTime, TimeText } from '../../ui/TimeText';
import { CancelReason } from '../cancelled';
import { isHidden } from '../sealed/sealing';
import { readJournal } from '../vote/station';
import { Extra, Ruled } from './Extras';
import { OwnWeight } from './OwnWeight';
import { Secrecy } from './Secrecy';

const NotOnRoll = lazy(() => withTexts('signIn', () => import('../signIn/NotOnRoll')));
const OtherLink = lazy(() => withTexts('access', () => import('../access/OtherLink')));

/** The statuses that have a notice of their own. */
const EXPLAINED = ['cancelled', 'closed', 'not-on-roll', 'not-open-yet', 'already-voted'] as const;

interface StartProps {
  election: Election;
  path: string;
}

/** The voting period and the main button, or the reason why the user cannot vote. */
export function Start({ election, path }: StartProps) {
  const t = useTranslations('election');
  const receipt = useTranslations('receipt');
  const { status, paper, online, proxies_left: left = 0 } = election.standing ?? {};
  const account = useAccount();
  useAnnounceOpening(status);
  const links = <ResultLinks election={election} path={path} />;
  const due = left > 0 && <Extra part="proxiesLeft" count={left} />;

  if (status === 'struck') {
    return (
      <Ruled part="struck" election={election}>
        <div className="row">{links}</div>
      </Ruled>
    );
  }
  if (paper || status === 'no-question') {
    return (
      <Extra part="standing" of={paper ?? 'no-question'}>
        {due}
        <div className="row">
          {links}
          {canVote(election) && <ButtonLink to={`${path}/vote`}>{t(online ? 'again' : 'start')}</ButtonLink>}
        </div>
      </Extra>
    );
  }
  if (status === 'can-vote-again') {
    return (
      <Notice title={t('againTitle')}>
        {due}
        <p>{t('againBody')}</p>
        <VotingPeriod election={election} />
        <div className="row">
          {links}
          <ButtonLink to={`${path}/vote`}>{t('again')}</ButtonLink>
        </div>
      </Notice>
    );
  }
  if (status === 'can-vote' || status === 'not-signed-in') {
    const isSignedIn = status === 'can-vote';
    return (
      <div className="stack">
        <VotingPeriod election={election} />
        <OwnWeight election={election} />
        <Secrecy election={election} />
        {election.paper && <Extra part="precedence" paper={election.paper} />}
        <div className="row">
          <ButtonLink to={isSignedIn ? `${path}/vote` : loginPath(path)} variant="primary" large>
            {t(isSignedIn ? 'start' : 'signIn')}
          </ButtonLink>
          {links}
        </div>
      </div>
    );
  }
  if (status === 'not-on-roll' && account?.election_id && account.election_id !== election.id) {
    return <OtherLink electionId={election.id} email={realAddress(account.email)} />;
  }
  const known = EXPLAINED.find((one) => one === status);
  const kept = loadReceipt(account?.id ?? '', election.id);
  const isFromElsewhere = known === 'already-voted' && (!kept || isForeign(kept));
  const isInDoubt = readJournal(`${account?.id}.${election.id}`).some(({ at }) => at === 'untraced');
  return (
    <Notice tone={known === 'already-voted' && !due && !isFromElsewhere && !isInDoubt ? 'success' : 'info'} title={known ? t(`reasons.${known}.title`) : t('cannot')}>
      {known === 'not-open-yet' && hasFixedDates(election) && <VotingPeriod election={election} />}
      {known && <p>{t(`reasons.${known}.body`)}</p>}
      {isFromElsewhere && <p>{receipt('notFromHere')}</p>}
      {due}
      {known === 'not-on-roll' && isOwnAccount(account) && <NotOnRoll account={account} electionId={election.id} />}
      <CancelReason of={election.cancel_reason}>{(reason) => t('cancelReason', { reason })}</CancelReason>
      {!isOver(election.phase) && <OwnWeight election={election} />}
      <div className="row">{links}</div>
    </Notice>
  );
}

/** Announces to screen readers that voting has opened. */
function useAnnounceOpening(status: VoterStanding['status'] | undefined): void {
  const t = useTranslations('election');
  const before = useRef(status);
  useEffect(() => {
    if (before.current === 'not-open-yet' && status === 'can-vote') announce(t('startTitle'));
    before.current = status;
  }, [status, t]);
}

/** When voting ends, or begins. */
function VotingPeriod({ election }: Pick<StartProps, 'election'>) {
  const t = useTranslations('election');
  const isOpen = election.phase === 'open';
  if (!hasFixedDates(election)) return <p>{t(isOpen ? 'openByHand' : 'reasons.not-open-yet.title')}</p>;
  const iso = isOpen ? election.closes_at : election.start_date;
  return (
    <p>
      {t.rich(isOpen ? 'until' : 'begins', { time: () => <TimeText iso={iso} /> })} (<RelativeTime iso={iso} />)
    </p>
  );
}

/** Links to the receipt and the result, if the user may see them. */
function ResultLinks({ election, path }: StartProps) {
  const t = useTranslations('election');
  const { phase, hasVoted } = election;
  const isSecret = phase === 'open' && isHidden(election);
  const seesResult = !isCancelled(phase) && !isSecret && (hasVoted || phase === 'published' || election.results === 'public');
  return (
    <>
      {seesResult && (
        <ButtonLink to={`${path}/result`} variant={isOver(phase) ? 'primary' : 'secondary'}>
          {t(phase === 'open' ? 'liveResult' : 'result')}
        </ButtonLink>
      )}
      {hasVoted && <ButtonLink to={`${path}/receipt`}>{t('receipt')}</ButtonLink>}
    </>
  );
}
