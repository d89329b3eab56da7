import { useTranslations } from 'use-intl';
import type { Contest, ContestResult, Tie } from 'voting-sdk/api/types';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { drawnBetween, kindOf, pickedIn, roundOf } from './explain';
import { More } from './More';

/** Lists of more ties than this are folded up. */
const TIES_OPEN = 6;

interface TiesViewProps {
  contest: ContestResult;
  definition: Contest | undefined;
  ties: Tie[];
  nameOf: (place: number) => string;
}

/** Lists each tie: its options, its purpose and how it was decided. */
export function TiesView({ contest, definition, ties, nameOf }: TiesViewProps) {
  const t = useTranslations('result.ties');
  const locale = useRegion();
  const names = (places: number[]): string => formatList(places.map(nameOf), locale);
  const words = (tie: Tie): string => {
    const left = drawnBetween(contest, definition, tie);
    const narrowed = left.length > 1 && left.length < tie.options.length ? [t('narrowed', { names: names(left) })] : [];
    if (tie.by === 'fails') return [t('fails', { names: names(tie.options) }), ...narrowed].join(' ');
    const round = roundOf(contest, tie);
    const picked = pickedIn(contest, tie);
    return [
      ...(round === null ? [] : [t('round', { round })]),
      t(kindOf(contest, tie), { names: names(tie.options), picked: names(picked), count: picked.length }),
      ...narrowed,
      tie.by === 'earlier-round' ? t('byRound', { round: (tie.decided_in ?? 0) + 1 }) : t(tie.by === 'more-votes' ? 'byVotes' : tie.by === 'order' ? 'byOrder' : 'byLot'),
    ].join(' ');
  };
  return (
    <More title={t('title', { count: ties.length })} open={ties.length <= TIES_OPEN}>
      <ul className="bulleted">
        {[...ties].sort((one, other) => one.round - other.round).map((tie, index) => (
          <li key={index}>{words(tie)}</li>
        ))}
      </ul>
    </More>
  );
}
