/** Prepares an election for being copied. */
import { rulesOf } from 'voting-sdk/bylaws/cells';
import { type Audience, isRestricted, type StoredElection } from './audience';
import { wordingOf } from './remedies/texts';
import { renamed } from './rules/document';

/** Returns the groups whose rules an erasure has deleted, because they left out single voters. */
export const lostAudiences = ({ audiences = [] }: StoredElection): Audience[] => audiences.filter((one) => !isRestricted(one));

/** Returns the election without the typos that were corrected in it, and without its lost groups. */
export function asTemplate(election: StoredElection): StoredElection {
  const wording = wordingOf(election);
  const correctedName = (question: number, name: string): string => {
    const option = election.contests[question]?.options.findIndex((one) => one.name === name) ?? -1;
    return wording({ place: 'option', question, option }) ?? name;
  };
  return {
    ...election,
    title: wording({ place: 'title' }) ?? election.title,
    description: wording({ place: 'description' }) ?? election.description,
    contests: election.contests.map((contest, question) => ({
      ...contest,
      title: wording({ place: 'question', question }) ?? contest.title,
      text: wording({ place: 'question-text', question }) ?? contest.text,
      rules: contest.rules && { ...renamed(rulesOf(contest), contest.method, (name) => correctedName(question, name)) },
      options: contest.options.map((one, option) => ({
        ...one,
        name: wording({ place: 'option', question, option }) ?? one.name,
        description: wording({ place: 'option-description', question, option }) ?? one.description,
      })),
    })),
    audiences: election.audiences?.filter(isRestricted),
  };
}
