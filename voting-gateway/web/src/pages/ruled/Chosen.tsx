import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { isYesNo, rulesOf } from 'voting-sdk/bylaws/cells';
import { isolate } from '../../ui/format';
import { type Draft, placesOf } from '../vote/selection';
import { pointsLeft, pointsOf, struckOn } from './marking';
import { listIn, listsIn } from './people';

interface ChosenProps {
  contest: Contest;
  draft: Draft;
}

/** Names every mark, even one that the rules forbid: the check of a seal must show what a dishonest device put in. */
function useLines({ contest, draft }: ChosenProps): string[] {
  const t = useTranslations('ruled');
  const base = useTranslations('vote');
  const rules = rulesOf(contest);
  const { marks } = draft;
  const places = placesOf(contest);
  const name = (option: number): string => isolate(contest.options[option]?.name ?? '');
  const withList = (option: number): string => {
    const list = listIn(contest, option);
    return list === undefined ? name(option) : `${name(option)} (${isolate(list)})`;
  };
  const withdrawn = (option: number): string => t('line', { name: name(option), choice: base('withdrawn') });
  if (isYesNo(rules)) {
    return places.flatMap((option) => {
      const given = (['yes', 'no'] as const).filter((_, at) => marks.includes(at * contest.options.length + option));
      if (given.length === 0 && contest.withdrawn.includes(option)) return withdrawn(option);
      return t('line', { name: name(option), choice: given.map((one) => t(`yesNo.${one}`)).join(', ') || t('yesNo.abstain') });
    });
  }
  if (rules.ballot === 'strike-outs') {
    return listsIn(contest).flatMap((list) => {
      if (!marks.includes(list.cell)) return list.options.filter((option) => marks.includes(option)).map(withList);
      const struck = struckOn(contest, draft, list).map((option) => t('line', { name: name(option), choice: t('lists.struck') }));
      const gone = list.options.filter((option) => contest.withdrawn.includes(option) && !marks.includes(option)).map(withdrawn);
      return [list.name, ...(struck.length > 0 ? struck : [t('lists.nobodyStruck')]), ...gone];
    });
  }
  const scored = places.filter((option) => draft.scores.some(([one]) => one === option));
  return [
    ...places.filter((option) => marks.includes(option)).map(withList),
    ...scored.map((option) =>
      t('line', { name: withList(option), choice: t('points.count', { points: pointsOf(draft, option) }) }),
    ),
  ];
}

/** A voter's choices, line by line. */
export function Chosen(props: ChosenProps): ReactNode {
  const t = useTranslations('ruled.points');
  const left = pointsLeft(props.contest, props.draft);
  return (
    <>
      <ul>
        {useLines(props).map((line) => (
          <li key={line} className="review-line">
            {line}
          </li>
        ))}
      </ul>
      {left > 0 && <p className="small muted">{t('unused', { left })}</p>}
    </>
  );
}
