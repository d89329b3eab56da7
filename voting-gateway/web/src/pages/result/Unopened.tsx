/** Online ballots that stay sealed while the paper is counted, and what they could have changed. */
import { useTranslations } from 'use-intl';
import type { ContestResult, ElectionResult, Schemas } from 'voting-sdk/api/types';
import { formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';

export type UnopenedBallots = Schemas['UnopenedBallots'];

export const unopenedIn = ({ unopened }: ElectionResult, place: number): UnopenedBallots | undefined =>
  unopened?.find(({ contest }) => contest === place);

export function Unopened({ contest, unopened: { ballots, effect } }: { contest: ContestResult; unopened: UnopenedBallots }) {
  const t = useTranslations('result.unopened');
  const locale = useRegion();
  const figures = contest.options.map(({ name, votes }) => `${name} ${formatNumber(votes, locale)}`).join(' · ');
  return (
    <Notice tone={effect === 'harmless' ? 'info' : 'warning'}>
      <p>
        {t('count', { count: ballots })} {effect && t(effect)}
      </p>
      {/* A withheld question has no table. */}
      {contest.withheld && <p>{t('paper', { figures })}</p>}
    </Notice>
  );
}
