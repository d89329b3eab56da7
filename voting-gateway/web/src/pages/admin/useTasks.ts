/** Gathers what an election's task list is computed from, and keeps it up to date. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { useLive } from '../../app/live';
import { reduceTurnout } from '../../services/live';
import { resultsQuery } from '../../services/results';
import { secrecyQuery } from '../../services/secrecy';
import { localZone } from '../../ui/format';
import { useNow } from '../../ui/hooks';
import { mailingsQuery } from '../mail/service';
import { hasTrustees } from '../sealed/sealing';
import { publishIssues } from './checklist';
import { draftFrom, isChangeable } from './draft';
import { summaryOf, useNominations } from './nominations/summary';
import { withRefusal } from './refusal';
import { audiencesQuery, reachQuery } from './service';
import { type Task, tasksOf } from './tasks';
import { useAnnouncementCheck } from './useAnnouncementCheck';
import { isWeighted } from './useRollFacts';

/** Mail is sent and bounces in the background, so poll for it. */
const POLL_MS = 5_000;

export interface LiveTurnout {
  voted: number;
  roll: number;
}

export function useTurnout(election: Election): LiveTurnout {
  const live = useLive(isDraft(election.phase) ? null : `election:${election.id}:turnout`, reduceTurnout);
  const { voted, roll_size: roll } = live.data ?? election;
  return { voted, roll };
}

interface LiveTasks extends LiveTurnout {
  /** Undefined until they have loaded. */
  tasks: Task[] | undefined;
  error: Error | null;
}

export function useTasks(election: Election): LiveTasks {
  const now = useNow(30_000);
  const turnout = useTurnout(election);
  const { data: reach, error: reachError } = useQuery({ ...reachQuery(election.id), refetchInterval: POLL_MS });
  const { data: mails, error: mailError } = useQuery({ ...mailingsQuery(election.id), refetchInterval: POLL_MS });
  const { data: secrecy } = useQuery({
    ...secrecyQuery(election),
    enabled: hasTrustees(election),
    placeholderData: keepPreviousData,
  });
  const audiences = useQuery(audiencesQuery(isChangeable(election) ? election : null)).data?.audiences;
  const hasCountedPaper = election.paper !== undefined && (election.phase === 'tallied' || election.phase === 'published');
  const { data: result } = useQuery({ ...resultsQuery(election.id), enabled: hasCountedPaper });
  const votedInAll = hasCountedPaper ? result?.total_votes : undefined;
  const called = useNominations(election);
  const onRoll = reach ? reach.by_mail + reach.by_letter + reach.own_key : 0;
  // During a ceremony, its own task says what is missing.
  const check = useAnnouncementCheck(reach && election.phase === 'draft' ? election : null, onRoll);
  if (reach === undefined || mails === undefined || called.isLoading)
    return { ...turnout, tasks: undefined, error: reachError ?? mailError };
  const roll = {
    onRoll,
    isWeighted: isWeighted(election),
    waiting: false,
    audiences,
  };
  const issues = isChangeable(election)
    ? withRefusal(publishIssues(draftFrom(election, localZone()), now, roll), check.data?.refusal)
    : [];
  const nominations = summaryOf(
    called.data,
    isChangeable(election) && election.contests.some(({ nominated }) => nominated),
    mails.can_send && reach.by_mail > 0,
  );
  return {
    ...turnout,
    tasks: tasksOf({ election, secrecy, nominations, ...turnout, votedInAll, reach, mails, issues, now }),
    error: null,
  };
}
