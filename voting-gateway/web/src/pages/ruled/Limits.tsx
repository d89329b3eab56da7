/** Tells voters of the limits on seats where they choose, because a limit can change what a vote achieves. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { rulesOf } from 'voting-sdk/bylaws/cells';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import type { Draft } from '../vote/selection';
import { valueIn } from './people';

/** Each limit in a short sentence. The full rules say how it is met. */
export function Limits({ contest }: { contest: Contest }): ReactNode {
  const t = useTranslations('ruled.limits');
  const sentences = (rulesOf(contest).limits ?? []).flatMap(({ label, value, at_least: min, at_most: max }) => [
    ...(max === undefined ? [] : [value === undefined ? t('mostEach', { label, max }) : t('most', { label, value, max })]),
    ...(min ? [value === undefined ? t('leastEach', { label, min }) : t('least', { label, value, min })] : []),
  ]);
  return sentences.length > 0 && <p style={{ maxWidth: 'none' }}>{[...new Set(sentences)].join(' ')}</p>;
}

/** Names the chosen candidates who cannot all be elected. Rankings and whole lists are meant to name more people than can win. */
export function OverLimit({ contest, draft }: { contest: Contest; draft: Draft }): ReactNode {
  const t = useTranslations('ruled.limits');
  const region = useRegion();
  const { limits = [], ballot } = rulesOf(contest);
  if (limits.length === 0 || ballot === 'strike-outs') return null;
  const isChosen = (option: number): boolean =>
    draft.marks.includes(option) || draft.scores.some(([one, score]) => one === option && score > 0);
  const chosen = [...contest.options.keys()].filter(isChosen);
  const hints = limits.flatMap(({ label, value: only, at_most: most, held = {} }) =>
    [...new Set(chosen.map((option) => valueIn(contest, option, label)))].flatMap((value) => {
      if (most === undefined || value === undefined || value !== (only ?? value)) return [];
      const names = chosen
        .filter((option) => valueIn(contest, option, label) === value)
        .map((option) => contest.options[option]?.name ?? '');
      const room = Math.max(0, most - (new Map(Object.entries(held)).get(value) ?? 0));
      return names.length > room ? t('over', { names: formatList(names, region), label, value, room }) : [];
    }),
  );
  return (
    <div role="status">
      {[...new Set(hints)].map((hint) => (
        <p key={hint} className="option-full">
          {hint}
        </p>
      ))}
    </div>
  );
}
