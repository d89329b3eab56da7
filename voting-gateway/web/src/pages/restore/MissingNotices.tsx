import type { ReactNode } from 'react';
import type { Election } from 'voting-sdk/api/types';
import type { MissingBallot } from '../../services/missingBallots';
import MissingNotice from './MissingNotice';

interface Props {
  missing: MissingBallot[];
  isReplaced: (ballot: MissingBallot) => boolean;
  election: Election | undefined;
  showsReplaced?: boolean;
}

export default function MissingNotices({ missing, isReplaced, election, showsReplaced = false }: Props): ReactNode {
  return missing
    .filter((ballot) => showsReplaced || !ballot.restore || !isReplaced(ballot))
    .map((ballot) => (
      <MissingNotice key={ballot.receipt.proof} ballot={ballot} election={election} isReplaced={isReplaced(ballot)} />
    ));
}
