import { isOver } from 'voting-sdk/api/phases';
import { mandatesIn, type Standing } from 'voting-sdk/meeting/standing';
import { isDue } from '../../services/elections';
import type { MeetingVote } from '../meeting/api';
import type { Loss } from '../meeting/phone/losses';
import MissingNotice, { type Advice } from './MissingNotice';

interface LostBallotProps {
  loss: Loss;
  standing: Standing;
  /** A meeting's votes, or the election itself. */
  votes: readonly Pick<MeetingVote, 'id' | 'phase' | 'title'>[];
  isMeeting: boolean;
  /** Whether the notice stands apart from its vote, and must name it. */
  isApart?: boolean;
  isShared?: boolean;
}

function adviceFor({ loss, standing, isMeeting }: LostBallotProps, phase: MeetingVote['phase'] | undefined): Advice {
  if (phase === undefined) return 'voteGone';
  if (isOver(phase)) return isMeeting ? 'voteOver' : 'over';
  if (phase !== 'open') return isMeeting ? 'notCalled' : 'later';
  const mandate = mandatesIn(standing, loss.vote).find(({ proxy }) => proxy === loss.proxy);
  if (!mandate) return isMeeting ? 'barredInMeeting' : 'barred';
  if (isDue(mandate)) return 'again';
  return loss.for === undefined ? 'otherCounts' : 'theirsCounts';
}

/** Tells a member of a lost ballot that they cast in a meeting, or as a proxy. */
export default function LostBallot(props: LostBallotProps) {
  const { loss, votes, isApart, isShared } = props;
  const vote = votes.find(({ id }) => id === loss.vote);
  // No ballot of a cancelled vote counts.
  if (vote?.phase === 'cancelled' && loss.ballot.restore) return null;
  return (
    <MissingNotice
      ballot={loss.ballot}
      advice={adviceFor(props, vote?.phase)}
      onBehalfOf={loss.for}
      subject={isApart ? vote?.title : undefined}
      isShared={isShared}
    />
  );
}
