/** Finds quorums that take more voters than the roll has. Whoever types 40 may mean 40%. */
import type { QuestionDraft } from '../model';
import { readBar } from '../rules/bars';
import { isQuorum } from '../rules/controls';
import type { RollFacts } from '../sealable';

export function quorumsOutOfReach(questions: readonly QuestionDraft[], roll: RollFacts): { number: number; needed: number }[] {
  const found = [];
  for (const [place, { rules }] of questions.entries()) {
    const quorum = rules.conditions?.find(isQuorum);
    if (!quorum?.needs || (quorum.by === 'weight' && roll.isWeighted)) continue;
    const bar = readBar(quorum.needs);
    if (!bar || bar.below !== undefined) continue;
    const needed = bar.comparison === 'more than' ? bar.above + 1 : bar.above;
    if (roll.onRoll > 0 && needed > roll.onRoll) found.push({ number: place + 1, needed });
  }
  return found;
}
