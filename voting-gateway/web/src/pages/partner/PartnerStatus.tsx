import { type ReactNode, Suspense } from 'react';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { hasTooFew } from '../sealed/sealing';
import { PartnerNote } from '.';
import type { PartnerNoteProps } from './PartnerNote';
import { Presence } from './Presence';

/** What an organiser needs to know of the partner in each phase. `votes` is present for a meeting, whose votes have their own counts. */
export function PartnerStatus({ election, votes }: { election: Election } & Pick<PartnerNoteProps, 'votes'>): ReactNode {
  const { phase, sealing, awaits_paper: awaitsPaper } = election;
  const isRunning = !isOver(phase);
  const isCounting = !votes && phase === 'closed' && !awaitsPaper && !sealing?.decrypted && !hasTooFew(election);
  const after = isCounting ? (['count', 'alarms'] as const) : (['alarms', 'objections'] as const);
  return (
    <Suspense>
      {isRunning && <Presence election={election} />}
      {!isDraft(phase) && <PartnerNote election={election} votes={votes} parts={isRunning ? ['alarms'] : after} />}
    </Suspense>
  );
}
