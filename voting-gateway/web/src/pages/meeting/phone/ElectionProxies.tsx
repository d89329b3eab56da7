/** Proxies in an ordinary election. The voter's own ballot keeps to the usual pages. */
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import '../../../styles/vote.css';
import { isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { mandatesIn, type Standing } from 'voting-sdk/meeting/standing';
import { isSettled } from 'voting-sdk/vote/castings';
import { useRefetchOnNewWording } from '../../../app/electionUpdates';
import { canVote, isDue } from '../../../services/elections';
import { useAccount } from '../../../session';
import { Notice } from '../../../ui/Notice';
import { useCastings } from '../../vote/useCastings';
import { ProxyWarnings } from '../ProxyWarnings';
import { Ballots } from './Ballots';
import { LostBallots, LostSteps } from './LossNotices';
import { useLosses, useLostStep, useReceipts } from './losses';
import { standingNews } from './news';
import { Outcomes } from './Outcomes';
import { useIsKeyElsewhere } from './otherDevice';
import { ProxyPanel } from './ProxyPanel';
import { usePreloading } from './preloading';
import { Receipts } from './Receipts';
import { type Seat, useOwnSeat, useResumption, useStanding } from './seat';
import { useNews } from './useNews';

interface Props {
  election: Election;
  /** Only points to the election's page, where the rest is. */
  brief?: boolean;
  /** On the voter's receipt: goes straight on to the ballots that they have yet to cast for others. */
  isAfterOwn?: boolean;
}

export default function ElectionProxies(props: Props) {
  const account = useAccount();
  return account && props.election.eligible && <Own key={account.id} accountId={account.id} {...props} />;
}

/** The page asks for a member's standing again and again, so this is newer than the election's `proxies_left`. */
const proxiesLeft = (standing: Standing, { id }: Election): number =>
  mandatesIn(standing, id).filter((mandate) => mandate.for !== undefined && isDue(mandate)).length;

const hasVoted = ({ standing }: Election): boolean => standing?.voted === 'voter';

function Own({ election, brief, isAfterOwn, accountId }: Props & { accountId: string }) {
  const seat = useOwnSeat(election.id, accountId);
  const { data: standing } = useStanding(seat, election.phase);
  const queries = useQueryClient();
  const isOutdated = !!standing && proxiesLeft(standing, election) !== election.standing?.proxies_left;
  // The receipt and the list of elections say whether anything is left to do. A holder may be on the receipt before this is known.
  useEffect(() => {
    if (!isOutdated) return;
    for (const queryKey of [['election', election.id], ['elections']]) void queries.invalidateQueries({ queryKey });
  }, [isOutdated, election.id, queries]);
  // Once those ballots are cast, their outcome and receipts stay.
  const goesOn = useRef(false);
  if (!standing) return null;
  goesOn.current ||= Boolean(isAfterOwn) && proxiesLeft(standing, election) > 0;
  const isWhole = !brief || goesOn.current;
  const props = { seat, election, standing };
  return (
    <>
      <Unrecorded {...props} hasForm={isWhole} />
      {isWhole ? <Whole {...props} isAfterOwn={goesOn.current} /> : <Brief {...props} />}
    </>
  );
}

type SeatedProps = Props & { seat: Seat; standing: Standing };

/** Tells of ballots for others that are not recorded, also when there is none left to cast. A form shows those under way. */
function Unrecorded({ seat, election, standing, hasForm }: SeatedProps & { hasForm: boolean }) {
  useResumption(seat, [election.id], standing, false);
  return <Outcomes seat={seat} only={hasForm ? isSettled : undefined} />;
}

function Brief({ election, standing }: SeatedProps) {
  const t = useTranslations('phone.proxies');
  const count = proxiesLeft(standing, election);
  if (election.phase !== 'open' || (count === 0 && hasVoted(election))) return null;
  return (
    <>
      <ProxyWarnings warnings={standing.warnings} />
      <p className="no-print">
        <Link href={`/app/elections/${election.id}`}>
          {count > 0 ? t('due', { count }) : standing.holder ? t('held', { name: standing.holder }) : t('appoint')}
        </Link>
      </p>
    </>
  );
}

function Whole({ seat, election, standing, isAfterOwn }: SeatedProps) {
  const t = useTranslations('phone.ballots');
  const isOpen = election.phase === 'open';
  const all = isOpen ? mandatesIn(standing, election.id) : [];
  const isKeyElsewhere = useIsKeyElsewhere(seat, election, standing);
  const held = all.filter((mandate) => mandate.for !== undefined);
  const barred = isKeyElsewhere ? held.filter((mandate) => isDue(mandate)) : [];
  const mandates = held.filter((mandate) => !barred.includes(mandate));
  const due = mandates.filter((mandate) => isDue(mandate));
  const isCasting = !useCastings(seat.castings).every(isSettled);
  const hasProxyVoted = all.some((mandate) => mandate.for === undefined && isDue(mandate) && mandate.standing?.voted === 'proxy');
  const losses = useLosses(seat, useReceipts(seat, [election.id]), standing, election.restores ?? []);
  const lostStep = useLostStep(seat, standing);
  useNews(standing, standingNews);
  usePreloading(mandates.length > 0);
  useRefetchOnNewWording(election, mandates.some(canVote));
  return (
    <div className={isAfterOwn ? 'stack no-print' : 'stack'}>
      <LostBallots
        losses={losses.filter((loss) => loss.for !== undefined)}
        standing={standing}
        votes={[election]}
        isMeeting={false}
      />
      {lostStep && election.restores && !isOver(election.phase) && <LostSteps step={lostStep} />}
      {isAfterOwn && due.length > 0 && !isCasting && (
        <Notice tone="warning" title={t('left', { names: due.map((mandate) => mandate.for).join(', ') })} />
      )}
      {!isAfterOwn && (isOpen || election.phase === 'scheduled') && (
        <ProxyPanel seat={seat} standing={standing} hasVoted={hasVoted(election)} isKeyElsewhere={isKeyElsewhere} />
      )}
      {barred.length > 0 && (
        <Notice tone="warning" title={t('elsewhere')}>
          <p>{t('elsewhereBody', { count: barred.length, names: barred.map((mandate) => mandate.for).join(', ') })}</p>
        </Notice>
      )}
      {hasProxyVoted && <p>{t('byProxy')}</p>}
      <Ballots
        seat={seat}
        standing={standing}
        vote={election.id}
        election={election}
        mandates={mandates}
        losses={losses}
        isByName={false}
        withOwn={false}
      />
      <Receipts seat={seat} vote={election.id} losses={losses} />
    </div>
  );
}
