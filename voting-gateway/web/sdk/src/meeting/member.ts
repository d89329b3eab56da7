import { Problem } from '../api/problem.js';
import { Voter } from '../voter.js';
import { Membership } from './membership.js';
import { IN_PERSON, type Mandate, mandatesIn, type Standing, underMandate } from './standing.js';

/** Someone who is signed in to a meeting, or to an election with proxies. `Client.asMember` returns one. */
export class Member extends Membership {
  /**
   * Returns a voter for one ballot in a vote: the member's own, or the one under a proxy that `standing` lists. In an ordinary
   * election, `voteId` is the election's id.
   */
  async voter(voteId: string, proxy = IN_PERSON): Promise<Voter> {
    const mandateIn = (standing: Standing): Mandate | undefined => mandatesIn(standing, voteId).find((one) => one.proxy === proxy);
    const election = async () => {
      const [vote, mandate] = await Promise.all([this.election(voteId), this.standing().then(mandateIn)]);
      // A ballot that was sent can be resumed after the vote has closed.
      return mandate ? underMandate(vote, mandate) : vote;
    };
    const mayAnswer = async () => {
      const mandate = mandateIn(await this.standing());
      if (mandate) return mandate.contests;
      throw new Problem({
        code: 'no_mandate',
        status: 409,
        detail: 'the vote is not open, or the member may not cast this ballot in it',
      });
    };
    return new Voter(this.boothFor(proxy, (await this.standing()).key), election, mayAnswer);
  }
}
