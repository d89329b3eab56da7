import { useTranslations } from 'use-intl';
import { formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { useVotes } from '../../ui/votes';
import { type Account, scaleOf } from './account';

/** Online ballots that stay sealed while the paper is counted, and what they could have changed. */
export function Unopened({ account }: { account: Account }) {
  const t = useTranslations('result.unopened');
  const { votes: write } = useVotes(scaleOf(account));
  const region = useRegion();
  if (!account.unopened) return null;
  const { ballots, effect } = account.unopened;
  const figures = account.options.map(({ name, votes }) => `${name} ${write(votes)}`).join(' · ');
  return (
    <Notice tone={effect === 'harmless' ? 'info' : 'warning'}>
      <p>
        {t('count', { ballots: formatNumber(ballots, region) })} {effect && t(effect)}
      </p>
      {/* A withheld question has no table. */}
      {account.verdict === 'withheld' && <p>{t('paper', { figures })}</p>}
    </Notice>
  );
}
