import type { ReactNode } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { useFate } from '../../services/fate';
import { loadReceipt } from '../../services/receipts';
import { useAccount } from '../../session';
import { FateNotice } from '../check/FateNotice';

/** Says so if the user's last ballot from this browser no longer counts. */
export default function OwnFate({ election }: { election: Election }): ReactNode {
  const receipt = loadReceipt(useAccount()?.id ?? '', election.id);
  return <FateNotice fate={useFate(receipt, election.my_sequence)} isOwn />;
}
