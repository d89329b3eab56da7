/** The line on a receipt that the partner has the ballot too. The vote is cast without it, so it shows no wait and no failure. */
import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense } from 'react';
import { partnerOf } from 'voting-sdk/api/partner';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Election, Receipt } from 'voting-sdk/api/types';
import { verifyConfirmation } from 'voting-sdk/vote/confirmation';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { withTexts } from '../../i18n/sections';

/** A partner that is there signs within a second. These waits add up to about a minute; a later visit asks again. */
const WAITS_MS = [1_000, 2_000, 4_000, 8_000, 15_000, 30_000];

const Line = lazy(() => withTexts('sealed', () => import('./ConfirmationLine')).catch(() => ({ default: () => null })));

interface ConfirmationProps {
  election: Pick<Election, 'id' | 'chain' | 'sealing'>;
  receipt: Pick<Receipt, 'ballot_hash'>;
}

/** Brings its own texts, and renders nothing for an election without a partner. */
export default function Confirmation({ election: { id, chain, sealing }, receipt: { ballot_hash: ballot } }: ConfirmationProps) {
  const partner = partnerOf(sealing);
  const { data: name } = useQuery({
    queryKey: ['confirmation', id, ballot],
    queryFn: async () => {
      if (!partner) return null;
      const sent = await responseBody(api.GET('/elections/{id}/partner/ballots/{ballot}', { params: { path: { id, ballot } } }));
      await verifyConfirmation(sent, { partner, chain, election: id, ballot });
      return partner.name;
    },
    retry: (failures, error) => failures < WAITS_MS.length && problemFrom(error).code !== 'confirmation_invalid',
    retryDelay: (failures) => WAITS_MS[failures] ?? 0,
    staleTime: Infinity,
  });
  return name ? (
    <Suspense>
      <Line name={name} />
    </Suspense>
  ) : null;
}
