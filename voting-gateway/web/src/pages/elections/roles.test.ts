import { expect, it } from 'vitest';
import { NAMES } from 'voting-sdk/api/words';
import { meaningOfBeginning, meaningOfWord } from 'voting-sdk/ballot/answers';
import { isProposal, rolesOf, rolesOfNames } from './roles';

it('reads names as the library does', () => {
  const meanings = NAMES.map((words) => [...new Set(words.split('|').map(meaningOfWord))]);
  expect(meanings).toEqual([['yes'], ['no'], ['abstention']]);
  const names = ['Re-open nominations', 'Aucune d’entre elles', "Aucun d'entre eux", 'Abstaining', 'Nonesuch'];
  expect(names.map(meaningOfBeginning)).toEqual(['none', 'none', 'none', 'abstention', undefined]);
});

it('goes by what an option says, and not by its place', () => {
  expect(rolesOfNames(['No', 'Yes', 'Next year'])).toEqual(['against', 'for', 'answer']);
  expect(rolesOfNames(['Ada', 'No', 'None of the above', 'Abstain'])).toEqual([
    'person',
    'none-of-these',
    'none-of-these',
    'answer',
  ]);
  const asked = { method: 'plurality', options: [{ name: 'Ada' }, { name: 'Again' }] } as const;
  expect(rolesOf({ ...asked, reopen: 1 })).toEqual(['person', 'none-of-these']);
  expect([isProposal(asked), isProposal({ ...asked, motion: true })]).toEqual([false, true]);
});
