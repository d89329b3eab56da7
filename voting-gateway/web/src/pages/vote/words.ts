/** Texts for a contest's instructions and a voter's choices. */
import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { formOf, mayShareRanks } from 'voting-sdk/ballot/form';
import { isolate } from '../../ui/format';
import { type Draft, placesOf } from './selection';

/** How to mark this contest, in a sentence or two. `options` is how many there are to choose from. */
export function useRule(contest: Contest, options = contest.options.length - contest.withdrawn.length): string {
  const t = useTranslations('vote.rules');
  const { min, max } = contest;
  switch (formOf(contest.method)) {
    case 'scores':
      return t('score', { max: contest.max_score });
    case 'ranking':
      return mayShareRanks(contest.method) ? t('rankShared') : max < options ? t('rankMost', { max }) : t('rank');
    default:
      if (max === 1) return t('one');
      if (min === max) return t('exactly', { max });
      if (max >= options && min <= 1) return t('any');
      return min > 1 ? t('between', { min, max }) : t('most', { max });
  }
}

/** Describes a draft line by line, best first. Equal choices keep their ballot order. */
export function linesOf(
  contest: Contest,
  draft: Draft,
  rankWord: (rank: number) => string,
  scoreWord: (score: number) => string,
): string[] {
  const name = (option: number): string => contest.options[option]?.name ?? '';
  const places = placesOf(contest);
  if (draft.blank) return [];
  switch (formOf(contest.method)) {
    case 'marks':
      return places.filter((place) => draft.marks.includes(place)).map(name);
    case 'scores':
      return places
        .flatMap((place) => draft.scores.filter(([option]) => option === place))
        .sort(([, x], [, y]) => y - x)
        .map(([option, score]) => `${isolate(name(option))}: ${scoreWord(score)}`);
    case 'ranking':
      return draft.ranking.map((tier, index) => `${rankWord(index + 1)} ${tier.map(name).map(isolate).join(' = ')}`);
  }
}
