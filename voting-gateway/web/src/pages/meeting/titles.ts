import type { Election } from 'voting-sdk/api/types';

/** Whether a vote's title leaves its questions unnamed. Most votes have one question, and their title repeats it. */
export const needsSubtitles = ({ title, contests }: Election): boolean =>
  contests.length > 1 || contests.some((contest) => !title.includes(contest.title));
