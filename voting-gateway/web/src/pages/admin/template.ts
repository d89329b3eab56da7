/** Prepares an election for being copied. The server derives its texts and questions. */
import type { Election, Schemas } from 'voting-sdk/api/types';
import { type Audience, isRestricted, type StoredElection } from './audience';

/** Returns an election with its template's texts, questions and groups. Its `differences` say what that has changed. */
export function withTemplate(election: Election, template: Schemas['ElectionTemplate']): StoredElection {
  const { title, description, contests, languages, differences } = template;
  const ruleOf = (contest: number, { name }: { name: string }): Audience => {
    const { groups = [], except = [] } = template.audiences.find((one) => one.name === name) ?? {};
    return { contest, name, groups, except, voters: 0, weight: 0, size: 'fine' };
  };
  const audiences = contests.flatMap(({ audience }, at) => (audience ? [ruleOf(at, audience)] : []));
  const ruleGroups = contests.flatMap(({ groups = [] }, at) => groups.map((group) => ruleOf(at, group)));
  return { ...election, title, description, contests, languages, differences, audiences, ruleGroups };
}

/** Returns the groups whose rules an erasure has deleted, because they left out single voters. */
export const lostAudiences = ({ audiences = [] }: StoredElection): Audience[] => audiences.filter((one) => !isRestricted(one));

/** Returns the election without its lost groups. */
export const asTemplate = (election: StoredElection): StoredElection => ({
  ...election,
  audiences: election.audiences?.filter(isRestricted),
});
