import { useQuery } from '@tanstack/react-query';
import { useAccount } from '../../session';
import { nominationsQuery } from './service';

/**
 * Whether an election that the caller cannot see is a draft whose nominations they can. It is undefined until that is known. Their
 * access code works already, and should lead there.
 */
export function useHasNominations(id = ''): boolean | undefined {
  const account = useAccount();
  const { data, isLoading } = useQuery({
    ...nominationsQuery({ id }),
    enabled: account !== null && (account.election_id ?? id) === id,
  });
  return isLoading ? undefined : data?.announced === false;
}
