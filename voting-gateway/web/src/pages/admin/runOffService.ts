/** API calls for run-offs. */
import { queryOptions } from '@tanstack/react-query';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { getElectionDetails } from '../../services/elections';
import { editedPhase } from './draft';
import { openVoting, publishDraft } from './service';

export type RunOffOffer = Schemas['RunOffOffer'];
export type NewRunOff = Schemas['NewRunOff'];

/** `castingVotes` are the numbers of those that stand on the vote, because they change the offers. */
export const runOffsQuery = ({ id, phase }: Pick<Election, 'id' | 'phase'>, castingVotes: number[] = []) =>
  queryOptions({
    queryKey: ['run-offs', id, phase, ...castingVotes],
    queryFn: () => responseBody(api.GET('/elections/{id}/run-off', { params: { path: { id } } })),
    // Until then the result is not public, and a run-off would give it away.
    enabled: phase === 'published',
  });

/**
 * Creates the draft of a run-off. The same request returns the same election, in whatever phase it is by then. The client follows
 * a job to its end, so this never returns one.
 */
export const draftRunOff = (id: string, body: NewRunOff): Promise<Election> =>
  responseBody(api.POST('/elections/{id}/run-off', { params: { path: { id } }, body })) as Promise<Election>;

/** Takes a run-off as far as it can go without trustees or the clock. It continues wherever an earlier attempt stopped. */
export async function advance(runOff: Election): Promise<Election> {
  if (runOff.phase === 'draft') {
    const rules = await responseBody(api.GET('/elections/{id}/rules', { params: { path: { id: runOff.id } } }));
    // The organiser must read that warning first, on the draft's checklist.
    if (rules.counting_warning) return runOff;
  }
  if (editedPhase(runOff) === 'draft') await publishDraft(runOff);
  const now = await getElectionDetails(runOff.id);
  return now.phase === 'scheduled' && now.timing === 'officer' ? openVoting(now.id) : now;
}
