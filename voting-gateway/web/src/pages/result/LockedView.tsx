import { useTranslations } from 'use-intl';
import type { Pairs } from 'voting-sdk/api/types';
import { isolate } from '../../ui/format';
import { useVotes } from '../../ui/votes';
import { skippedPairs, lockedPairs, type Pair } from './pairs';
import { More } from './More';

/** Ranked pairs: the locked pairs in order, and the skipped ones. */
export function LockedView({ pairs, nameOf }: { pairs: Pairs; nameOf: (place: number) => string }) {
  const t = useTranslations('result');
  const { votes } = useVotes();
  const out = skippedPairs(pairs);
  const lines = (list: readonly Pair[]) =>
    list.map(([winner, loser]) => (
      <li key={`${winner}-${loser}`}>
        {t('beats', {
          winner: isolate(nameOf(winner)),
          loser: isolate(nameOf(loser)),
          won: votes(pairs.preferences[winner]?.[loser] ?? 0),
          lost: votes(pairs.preferences[loser]?.[winner] ?? 0),
        })}
      </li>
    ));
  return (
    <More title={t('locked')}>
      <div className="stack-tight">
        <p className="muted small">{t('lockedLead')}</p>
        <ol className="numbered">{lines(lockedPairs(pairs))}</ol>
        {out.length > 0 && (
          <>
            <p className="muted small">{t('leftOut')}</p>
            <ul className="bulleted">{lines(out)}</ul>
          </>
        )}
      </div>
    </More>
  );
}
