import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { ContestResult } from 'voting-sdk/api/types';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { type Account, nameIn, scaleOf } from './account';
import { isChangedByLimits, votesOfList } from './ownRules';
import { PairsView } from './PairsView';
import { RoundsView } from './RoundsView';

export type Working = Pick<ContestResult, 'rounds' | 'pairs'>;

/** Every count of a question by itself, the last one last. Figures of different counts never share a table. */
export function CountsView({ account, working }: { account: Account; working: Working }) {
  const t = useTranslations('result');
  const locale = useRegion();
  const { kind, method, options, earlier_counts: earlier = [] } = account;
  const nameOf = (place: number): string => nameIn(account, place);
  const names = (places: number[]): string => formatList(places.map(nameOf), locale);
  const leftOut = options.filter((one) => one.left_out).map((one) => one.option);
  const withdrawn = options.filter((one) => one.mark === 'withdrawn').map((one) => one.option);
  const counts = [...earlier, { rounds: working.rounds, pairs: working.pairs, left_out: leftOut, elected: [] }];
  const total = counts.length;
  const isRunoff = method === 'instant-runoff';
  // A single step says nothing new, unless it has a quota or follows a recount.
  const showsSteps = ({ rounds }: Working): boolean =>
    rounds.length > 1 || (rounds[0]?.quota !== undefined && (total > 1 || !isRunoff));
  if (total === 1 && !showsSteps(working) && !working.pairs) return null;
  const headingOf = (number: number, out: number[]): string | undefined => {
    if (out.length === 0) return total > 1 ? t('counts.all', { number, total }) : undefined;
    return total > 1 ? t('counts.without', { number, total, names: names(out) }) : t('counts.only', { names: names(out) });
  };
  const isLimited = total > 1 || isChangedByLimits(account);
  return (
    <>
      {isLimited && <p className="muted small">{t('own.limitsDecide')}</p>}
      {counts.map((count, at) => {
        const heading = headingOf(at + 1, count.left_out);
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a count has only its number.
          <div key={at} className="stack">
            {heading && <h3>{heading}</h3>}
            {count.elected.length > 0 && <p className="small">{t('counts.chose', { names: names(count.elected) })}</p>}
            {showsSteps(count) && (
              <RoundsView
                rounds={count.rounds}
                places={options.map((_, place) => place).filter((place) => !count.left_out.includes(place))}
                scale={kind === 'lists' ? new Scale() : scaleOf(account)}
                nameOf={nameOf}
                votesOfList={(place) => votesOfList(account, place)}
                heading={heading}
                isRunoff={isRunoff}
                mayNotElect={isLimited || account.vacant_seats > 0 || account.verdict === 'answered'}
              />
            )}
            {count.pairs && <PairsView pairs={count.pairs} nameOf={nameOf} leftOut={[...count.left_out, ...withdrawn]} />}
          </div>
        );
      })}
    </>
  );
}
