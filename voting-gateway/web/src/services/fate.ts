/** Asks the server whether a recorded ballot counts. */
import { queryOptions, useQuery } from '@tanstack/react-query';
import type { Receipt } from 'voting-sdk/api/types';
import { type Fate, fateOf } from 'voting-sdk/vote/fate';
import { gateway } from './gateway';

/** Its data is null if the server cannot say. It is asked again whenever `occasion` changes, and when the user comes back. */
export const fateQuery = (hash: string | undefined, occasion?: unknown) =>
  queryOptions({
    queryKey: ['fate', hash, occasion],
    queryFn: async (): Promise<Fate | null> => fateOf(await gateway.status(hash ?? '')) ?? null,
    enabled: hash !== undefined,
    placeholderData: (known, earlier) => (earlier?.queryKey[1] === hash ? known : undefined),
    staleTime: 0,
    gcTime: 0,
    refetchOnWindowFocus: true,
    retry: false,
  });

/** Returns undefined until the server has said. */
export function useFate(receipt: Pick<Receipt, 'ballot_hash'> | null | undefined, occasion?: unknown): Fate | undefined {
  return useQuery(fateQuery(receipt?.ballot_hash, occasion)).data ?? undefined;
}
