import { queryOptions } from '@tanstack/react-query';
import { getElectionDetails } from '../../services/elections';
import { getResults, isComplete } from '../../services/results';

const RETRY_MS = 2_000;

/** A finished vote with its result. Nobody stands at a projector to press "Try again", so it asks until it has the final one. */
export const outcomeQuery = (vote: string) =>
  queryOptions({
    queryKey: ['outcome', vote],
    queryFn: async () => {
      const [election, result] = await Promise.all([getElectionDetails(vote), getResults(vote)]);
      return { election, result };
    },
    staleTime: Infinity,
    refetchInterval: ({ state }) => (isComplete(state.data?.result) ? false : RETRY_MS),
  });
