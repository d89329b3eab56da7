/** Tells a member that an early ballot of theirs does not count, and what they can do about it. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { mandatesIn, type Standing } from 'voting-sdk/meeting/standing';
import { isDue } from '../../../services/elections';
import { Notice } from '../../../ui/Notice';
import type { Meeting } from '../api';
import { type AgendaItem, decisionOn } from '../business';
import { useReceipts } from './losses';
import { keyOf, type Seat } from './seat';

/** Whether an item has early ballots that were set aside, or will be as soon as it is put to the vote. */
export const losesEarlyBallots = (item: AgendaItem): boolean =>
  item.set_aside > 0 || (item.early_ballots > 0 && item.final_wording !== undefined);

function reasonOf(item: AgendaItem): 'cancelled' | 'repeated' | 'decided' | 'amended' | 'retracted' {
  if (item.set_aside_by === 'cancellation') return 'cancelled';
  if (item.set_aside_by === 'repeat') return 'repeated';
  if (decisionOn(item)) return 'decided';
  return item.final_wording === undefined ? 'retracted' : 'amended';
}

interface SetAsideProps {
  seat: Seat;
  meeting: Meeting;
  standing: Standing;
  item: AgendaItem;
}

export function SetAside({ seat, meeting, standing, item }: SetAsideProps) {
  const t = useTranslations('phone.setAside');
  const [original = item.id, ...later] = item.votes;
  const calledAt = meeting.votes.find(({ id }) => id === original)?.called_at;
  // The ballot may have been cast on another device, or by the member's proxy.
  const { data: hasVoted } = useQuery({
    queryKey: [...keyOf(seat), 'votedEarly', original],
    queryFn: async () => {
      const own = (await seat.member.election(original)).standing;
      return calledAt === undefined ? own?.voted !== undefined : own?.early === true;
    },
  });
  // Once the new vote has closed, the standing no longer says whether it has their ballot.
  const closed = meeting.votes.find(
    ({ id, phase }) => id === later[later.length - 1] && phase !== 'open' && phase !== 'cancelled',
  )?.id;
  const { data: hasVotedAgain } = useQuery({
    queryKey: [...keyOf(seat), 'votedAgain', closed],
    queryFn: async () => closed !== undefined && (await seat.member.election(closed)).standing?.voted !== undefined,
  });
  const early = useReceipts(seat, [original]).filter(
    ({ receipt }) => calledAt === undefined || Date.parse(receipt.recorded_at) < Date.parse(calledAt),
  );
  const isCancelled = (vote: string): boolean => meeting.votes.some(({ id, phase }) => id === vote && phase === 'cancelled');
  const again = useReceipts(
    seat,
    later.filter((vote) => !isCancelled(vote)),
  );
  const mandates = later.flatMap((vote) => mandatesIn(standing, vote));
  const isAsked = mandates.some((mandate) => isDue(mandate));
  const isReplaced = again.length > 0 || (mandates.length > 0 && !isAsked);
  const isOwn = !hasVotedAgain && (hasVoted || early.some((receipt) => receipt.for === undefined));
  const names = early.flatMap((receipt) => receipt.for ?? []).join(', ');
  if (isReplaced || !(isOwn || names)) return null;

  const isUndecided = meeting.phase === 'open' && !decisionOn(item);
  const isToCome = isUndecided && later.length === 0 && item.status !== 'dropped';
  const mayBeRepeated = isUndecided && calledAt !== undefined && item.votes.every(isCancelled);
  const isBound = isAsked ? mandates.some((one) => one.for === undefined && one.instructed) : item.final_wording === undefined;
  const own = t(item.set_aside_by === 'repeat' ? 'ownRepeated' : 'own', { title: item.title });
  return (
    <Notice tone="warning" title={isOwn ? own : t('others', { title: item.title, names })}>
      <p>{t(reasonOf(item))}</p>
      {isOwn && names && <p>{t('alsoOthers', { names })}</p>}
      {isAsked && <p>{t('voteAgain')}</p>}
      {isToCome && <p>{t('toCome')}</p>}
      {mayBeRepeated && <p>{t('ifRepeated')}</p>}
      {(isToCome || isAsked || mayBeRepeated) && standing.holder && !standing.present && (
        <p>{t(isBound ? 'bound' : 'unbound', { name: standing.holder })}</p>
      )}
    </Notice>
  );
}
