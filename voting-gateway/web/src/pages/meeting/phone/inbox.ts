/** Holds what came with the news of a call, until the queries that would otherwise fetch it have taken it. */
import type { Election } from 'voting-sdk/api/types';
import type { Standing } from 'voting-sdk/meeting/standing';
import type { CalledVote } from '../api';

/** Long enough for a slow phone to render. What nobody has taken by then may be out of date. */
const FRESH_MS = 5_000;

/** Each part can be taken once, so that every later refresh asks the gateway. */
export class Inbox {
  private standing?: Standing;
  private election?: Election;
  private arrivedAt = 0;

  readonly receive = ({ election, standing, my_weight: weight }: CalledVote): void => {
    this.standing = standing;
    this.election = { ...election, my_weight: weight };
    this.arrivedAt = Date.now();
  };

  takeStanding(): Standing | undefined {
    const { standing } = this;
    this.standing = undefined;
    return this.ifFresh(standing);
  }

  takeElection(id: string): Election | undefined {
    const { election } = this;
    if (election?.id !== id) return undefined;
    this.election = undefined;
    return this.ifFresh(election);
  }

  private ifFresh<T>(part: T): T | undefined {
    return Date.now() - this.arrivedAt < FRESH_MS ? part : undefined;
  }
}
