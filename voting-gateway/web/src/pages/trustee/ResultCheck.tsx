/** Shows whether a result comes from the ballots that this device has decrypted. It needs no key. */
import { type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { useMeeting } from '../meeting/useMeeting';
import { Failure } from '../verify/Failure';
import type { KeeperClient } from './client';
import { type Alarm, type Comparison, type Counted, compare, isAlarm } from './comparison';
import { historyOf } from './device';
import { countedIn } from './engines';
import { ceremonyQuery, followedElection } from './queries';

let last: Promise<unknown> = Promise.resolve();

/** Verifies one election at a time, so that a meeting's earlier votes do not all queue ahead of the one that is due. */
function inTurn(verify: () => Promise<Counted>): Promise<Counted> {
  const turn = last.then(verify, verify);
  last = turn;
  return turn;
}

/** Stays idle if this device has decrypted nothing of the election. */
export function useComparison(election: Election | undefined, keeper: KeeperClient): UseQueryResult<Comparison> {
  const queries = useQueryClient();
  const { id = '', phase = 'closed', voted = 0 } = election ?? {};
  const history = historyOf(id).list();
  const verify = async () => countedIn((await queries.fetchQuery(ceremonyQuery(id, keeper, 'comparison'))).status, keeper);
  return useQuery({
    queryKey: ['comparison', id, phase, voted, history.length],
    queryFn: () => compare({ phase, voted }, history, () => inTurn(verify)),
    enabled: history.length > 0 && phase !== 'cancelled',
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
  });
}

export function ResultCheck({ title, comparison }: { title: string; comparison: UseQueryResult<Comparison> }) {
  const t = useTranslations('trustee.comparison');
  const { data, error, isFetching, refetch } = comparison;
  if (isAlarm(data)) return <AlarmNotice title={title} alarm={data} />;
  if (error) return <Failure error={error} onRetry={() => void refetch()} />;
  if (isFetching) return <p className="muted">{t('checking')}</p>;
  if (!data) return null;
  return (
    <Notice tone={data.kind === 'same' ? 'success' : 'info'}>
      <p>{t(data.kind)}</p>
    </Notice>
  );
}

/** Checks each vote of a meeting, and speaks up only if something is wrong. */
export function VoteChecks({ id, keeper }: { id: string; keeper: KeeperClient }) {
  const votes = useMeeting(id).meeting?.votes ?? [];
  const decrypted = votes.filter((vote) => historyOf(vote.id).list().length > 0);
  return decrypted.map((vote) => <VoteCheck key={vote.id} id={vote.id} title={vote.title} keeper={keeper} />);
}

function VoteCheck({ id, title, keeper }: { id: string; title: string; keeper: KeeperClient }) {
  const t = useTranslations('trustee.comparison');
  const { data, error } = useComparison(useQuery(followedElection(id)).data, keeper);
  if (isAlarm(data)) return <AlarmNotice title={title} alarm={data} />;
  // A meeting has no public bundle during a vote by name, so a failure here is no proof of anything.
  return error ? <p className="muted">{t('unchecked', { title })}</p> : null;
}

function AlarmNotice({ title, alarm }: { title: string; alarm: Alarm }) {
  const t = useTranslations('trustee.comparison');
  const { kind, before } = alarm;
  const when = formatDateTime(before.at, useRegion());
  return (
    <Notice tone="danger" title={t(`${kind}.title`, { title })} urgent>
      <p>{t(`${kind}.risk`, { when, before: before.ballots, now: alarm.kind === 'otherResult' ? alarm.ballots : 0 })}</p>
      <p>{t(`${kind}.advice`)}</p>
    </Notice>
  );
}
