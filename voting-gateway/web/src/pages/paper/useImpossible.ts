import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { allBounds, cells, holds, isYesNo, rulesOf } from 'voting-sdk/bylaws/cells';
import { useVotes } from '../../ui/votes';
import type { Figures } from './service';

interface Impossible {
  /** The figure to look at: a cell's index, or the number of valid ballots. */
  field: number | 'valid';
  text: string;
}

/** Finds the figures that no pile of valid ballots can give under a question's own rules. The gateway would refuse them. */
export function useImpossible(contest: Contest, { votes = [], valid }: Figures): Impossible[] {
  const t = useTranslations('paper.figures.impossible');
  const { votes: write } = useVotes();
  const rules = rulesOf(contest);
  const count = contest.options.length;
  const nameOf = (option: number): string => contest.options[option]?.name ?? '';
  const broken = allBounds(contest).filter((bound) => !holds(bound, votes, BigInt(valid)));
  return broken.flatMap(({ plus, minus: [person], most }): Impossible[] => {
    const [first = 0, second] = plus;
    const sum = plus.reduce((all, cell) => all + (votes[cell] ?? 0), 0);
    const figures = { sum: write(sum), valid: write(valid), most: write(most * valid) };
    if (person !== undefined) {
      const own = votes[person] ?? 0;
      const names = { name: nameOf(person), list: cells(contest).options[first]?.name ?? '' };
      // Otherwise the list itself has too many, which the sum of the lists reports.
      return own > sum ? [{ field: person, text: t('aboveList', { ...names, own: write(own), sum: figures.sum }) }] : [];
    }
    if (isYesNo(rules) && second === count + first)
      return [{ field: first, text: t('answers', { ...figures, name: nameOf(first) }) }];
    return [{ field: 'valid', text: t(isYesNo(rules) ? 'yes' : first >= count ? 'lists' : 'points', figures) }];
  });
}
