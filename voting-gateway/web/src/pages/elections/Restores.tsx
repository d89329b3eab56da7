/** Tells of ballots that went missing, as they can in a restore. The code and texts load only when there is something to tell. */
import { useQuery } from '@tanstack/react-query';
import { Suspense } from 'react';
import type { Election, Receipt } from 'voting-sdk/api/types';
import type { MissingBallot } from '../../services/missingBallots';
import { allReceipts, lastReceipts } from '../../services/receipts';
import { useAccount } from '../../session';
import { Extra } from './Extras';

interface OwnMissing {
  missing: MissingBallot[];
  isChecking: boolean;
  /** Whether the user has cast another ballot here since this one. */
  isReplaced: (ballot: MissingBallot) => boolean;
}

/** The key of the query that looks for these receipts' ballots. */
export const missingKey = (receipts: Receipt[], election: Election | undefined) => [
  'missing',
  receipts.map(({ ballot_hash: hash, recorded_at: at }) => hash + at),
  election?.restores?.length,
];

/** Checks this browser's receipts in an election, unless the election already shows that the user's only ballot is there. */
export function useOwnMissing(election: Election | undefined): OwnMissing {
  const account = useAccount();
  const isInDoubt =
    election !== undefined && (!election.hasVoted || election.restores !== undefined || election.revote === 'last-counts');
  const receipts = account && isInDoubt ? allReceipts(account.id, election.id) : [];
  const { data: found = [], isLoading } = useQuery({
    queryKey: missingKey(receipts, election),
    queryFn: async () => (await import('../../services/missingBallots')).findAllMissing(receipts),
    enabled: receipts.length > 0,
  });
  // No ballot of a cancelled election counts, so a restore has cost the voter nothing.
  const missing = found.filter(({ restore }) => !restore || election?.standing?.status !== 'cancelled');
  const isReplaced = ({ receipt }: MissingBallot): boolean =>
    receipts.some((later) => Date.parse(later.recorded_at) > Date.parse(receipt.recorded_at));
  return { missing, isChecking: isLoading, isReplaced };
}

/** Tells the user of their missing ballots. One that was lost in a restore and cast again appears only with `showsReplaced`. */
export function MissingBallots(props: { election: Election | undefined; showsReplaced?: boolean }) {
  const own = useOwnMissing(props.election);
  return (
    own.missing.length > 0 && (
      <Suspense>
        <Extra part="missing" {...own} {...props} />
      </Suspense>
    )
  );
}

/** Tells of this browser's receipts from an election that the server does not know. A lost link no longer says whose they are. */
export function GoneElection({ id }: { id: string | undefined }) {
  const receipts = lastReceipts(null, (election) => election === id);
  return (
    receipts.length > 0 && (
      <Suspense>
        <Extra part="gone" receipts={receipts} />
      </Suspense>
    )
  );
}
