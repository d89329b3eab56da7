import type { Election } from 'voting-sdk/api/types';

const FIELDS: Record<string, string | undefined> = {
  title: 'title',
  question: 'title',
  'question-text': 'text',
  description: 'description',
  'option-description': 'description',
};

/** So that an election is not copied and translated again at every render. */
const copies = new WeakMap<Election, Election>();

/**
 * Returns the election with its typos corrected, to be shown and never signed. Options keep their names, because rules know them by
 * those: `OptionWords` corrects them.
 */
export function corrected(election: Election): Election {
  const known = election.corrections ? copies.get(election) : election;
  if (known) return known;
  const shown: Election = JSON.parse(JSON.stringify(election));
  for (const { place, question = -1, option = -1, corrected: text } of election.corrections ?? []) {
    const contest = shown.contests[question];
    const field = FIELDS[place];
    if (field) Object.assign(contest?.options[option] ?? contest ?? shown, { [field]: text });
  }
  copies.set(election, shown);
  return shown;
}
