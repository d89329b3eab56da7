import { useQuery } from '@tanstack/react-query';
import { currentContests } from 'voting-sdk/api/elections';
import { isMixed } from 'voting-sdk/api/secrecy';
import type { Election, ElectionResult } from 'voting-sdk/api/types';
import { secrecyQuery } from '../../services/secrecy';
import { invalidIn } from './explain';
import { unopenedIn } from './Unopened';

/** Returns each contest's invalid ballots. Only paper and secret rankings can have any: nobody can check them before the count. */
export function useInvalid(election: Election, result: ElectionResult): number[] {
  const { data } = useQuery({ ...secrecyQuery(election), enabled: isMixed(election) });
  return currentContests(election).map((rules, place) => {
    const counted = result.contests[place];
    const withPaper = counted?.paper && invalidIn(counted, rules);
    // The count has sealed ballots among the invalid ones.
    if (withPaper !== undefined) return withPaper - (unopenedIn(result, place)?.weight ?? 0);
    return data?.mixes.find(({ contest }) => contest === place)?.invalid ?? 0;
  });
}
