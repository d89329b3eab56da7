import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, Suspense, useEffect } from 'react';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { hasTooFew } from '../sealed/sealing';
import { PartnerNote } from '.';
import type { PartnerNoteProps } from './PartnerNote';
import { Presence } from './Presence';
import { POLL_MS, partnerQuery } from './service';

/** What an organiser needs to know of the partner in each phase. `votes` is present for a meeting, whose votes have their own counts. */
export function PartnerStatus({ election, votes }: { election: Election } & Pick<PartnerNoteProps, 'votes'>): ReactNode {
  const { id, phase, sealing, awaits_paper: awaitsPaper } = election;
  const isRunning = !isOver(phase);
  const isCounting = !votes && phase === 'closed' && !awaitsPaper && !sealing?.decrypted && !hasTooFew(election);
  const after = isCounting ? (['count', 'alarms', 'scrutineer'] as const) : (['alarms', 'objections'] as const);
  const queries = useQueryClient();
  useEffect(() => {
    if (!isOver(phase)) return;
    // The partner reports on a close or a cancellation a moment later, and by then this page asks only rarely.
    const timer = setTimeout(() => void queries.invalidateQueries(partnerQuery(id)), POLL_MS);
    return () => clearTimeout(timer);
  }, [queries, id, phase]);
  return (
    <Suspense>
      {isRunning && <Presence election={election} />}
      {!isDraft(phase) && <PartnerNote election={election} votes={votes} parts={isRunning ? ['alarms', 'scrutineer'] : after} />}
    </Suspense>
  );
}
