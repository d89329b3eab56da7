import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { isDraft } from '../api/phases';
import type { Election } from '../api/types';
import { reduceStatus, type Status } from '../services/live';
import { useLive } from './live';

type Shown = Pick<Election, 'id' | 'phase' | 'closes_at' | 'withdrawals'>;

const isLater = (now: string | undefined, shown: string): boolean => now !== undefined && now !== '' && now !== shown;
const hasFewer = ({ withdrawals }: Status, shown: Shown): boolean => withdrawals !== undefined && withdrawals > shown.withdrawals.length;
const hasMovedOn = (news: Status, shown: Shown): boolean => isLater(news.phase, shown.phase) || isLater(news.closes_at, shown.closes_at) || hasFewer(news, shown);

/** Refetches an election when its live status meets a condition. A draft has no live channel. */
function useNews(election: Shown, isNews: (news: Status, shown: Shown) => boolean): void {
  const { id, phase } = election;
  const queries = useQueryClient();
  const { data: news } = useLive(isDraft(phase) ? null : `election:${id}:status`, reduceStatus);
  const isOld = news !== undefined && isNews(news, election);
  useEffect(() => {
    if (isOld) void queries.invalidateQueries({ queryKey: ['election', id] });
  }, [news, isOld, id, queries]);
}

/** Refetches an election when its phase or end changes, or an option is withdrawn. */
export const usePhaseNews = (election: Shown): void => useNews(election, hasMovedOn);

/** Refetches an election only when an option is withdrawn, so that other changes do not interrupt a voter. */
export const useWithdrawalNews = (election: Shown): void => useNews(election, hasFewer);
