import { useTranslations } from 'use-intl';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { type Account, nameIn } from './account';
import { More } from './More';

/** Lists of more ties than this are folded up. */
const TIES_OPEN = 6;

/** Lists each tie: its options, what was at stake and what ended it. `hasSteps` if the count has several. */
export function TiesView({ account, hasSteps }: { account: Account; hasSteps: boolean }) {
  const t = useTranslations('result.ties');
  const locale = useRegion();
  // The verdict already tells of a tie that left nobody elected.
  const ties = account.ties.filter(({ ended_by: by }) => by !== 'nothing' || account.verdict !== 'tied');
  if (ties.length === 0) return null;
  const names = (places: number[]): string => formatList(places.map((place) => nameIn(account, place)), locale);
  const words = ({ round, between, stake, ended_by: by, picked, narrowed_to: left, decided_in: earlier = 0 }: Account['ties'][number]): string => {
    const narrowed = left && t('narrowed', { names: names(left) });
    const tied = t('between', { names: names(between) });
    if (by === 'nothing') return [tied, t('fails'), narrowed].filter(Boolean).join(' ');
    const values = { names: names(between), picked: names(picked) };
    const how = t(`by.${by === 'more-votes' ? 'rule' : by}`, { round: earlier + 1 });
    const sentences: (string | false | undefined)[] = [hasSteps && t('round', { round: round + 1 })];
    // Only between lists do more votes follow equal averages.
    if (by === 'more-votes' && account.kind === 'lists') sentences.push(t('lists', values), narrowed);
    else if (stake === 'comparison') sentences.push(t('comparison', { ...values, by: how }), narrowed);
    else sentences.push(tied, narrowed, t(stake, { by: how, names: values.picked }));
    if (by === 'lot') sentences.push(t('checkable'));
    return sentences.filter(Boolean).join(' ');
  };
  return (
    <More title={t('title', { count: ties.length })} open={ties.length <= TIES_OPEN}>
      <ul className="bulleted">
        {ties.sort((one, other) => one.round - other.round).map((tie, index) => (
          <li key={index}>{words(tie)}</li>
        ))}
      </ul>
    </More>
  );
}
