/** The root of trust of this tab's elections: the genesis and the handovers. Whoever uses it verifies it, and checks the pin. */
import type { QueryClient } from '@tanstack/react-query';
import type { Booth } from 'voting-sdk/vote/booth';
import { gateway } from './gateway';

const GENESIS = ['genesis'];

/** Returns a booth's sources for one election. The first proof brings the root along, which saves two requests and a round trip. */
export function trustIn(queries: QueryClient, id: string): Pick<Booth, 'trusted' | 'electionProof'> {
  const queryKey = ['trusted', id];
  const genesis = () => queries.fetchQuery({ queryKey: GENESIS, queryFn: gateway.genesis, staleTime: Infinity });
  return {
    trusted: (staleTime) => queries.fetchQuery({ queryKey, queryFn: () => gateway.trustRoot(id, genesis), staleTime }),
    async electionProof() {
      if (queries.getQueryData(queryKey)) return gateway.electionProof(id);
      const { proof, root } = await gateway.electionProofWithRoot(id);
      if (root) queries.setQueryData(queryKey, root);
      return proof;
    },
  };
}
