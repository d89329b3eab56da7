import { useQuery } from '@tanstack/react-query';
import { type ReactNode, Suspense } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { resultsQuery } from '../../../services/results';
import { Loaded } from '../../../ui/Loaded';
import { Ruled } from '../../elections/Extras';
import { Turnout } from '../../elections/Turnout';
import { MinutesButton } from '../../result/MinutesButton';
import { PostsWithoutVote, Sentences } from '../../result/Sentences';
import { useCorrectedNames } from '../../result/useNames';

/** A counted election's result in one sentence for each question, with its turnout and its minutes. */
export default function ResultSummary({ election }: { election: Election }): ReactNode {
  const { id, phase, roll_size: roll } = election;
  const corrected = useCorrectedNames(election.corrections);
  const query = useQuery({ ...resultsQuery(id), staleTime: 0 });
  return (
    <Loaded query={query} blocks={1}>
      {({ accounts = [], outcomes, posts_without_vote: posts, total_votes: voted }) => (
        <div className="stack">
          <PostsWithoutVote posts={posts} />
          <Sentences election={id} accounts={accounts.map((account) => corrected(account))} outcomes={outcomes} />
          <Suspense>{election.struck && <Ruled part="strikes" election={election} />}</Suspense>
          <Turnout phase={phase} voted={voted} roll={roll} />
          {phase === 'published' && (
            <div>
              <MinutesButton id={id} />
            </div>
          )}
        </div>
      )}
    </Loaded>
  );
}
