import { useTranslations } from 'use-intl';
import { isCancelled } from 'voting-sdk/api/phases';
import { formatNumber, formatShare } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { shareOf } from '../../ui/share';

interface TurnoutProps {
  phase: string;
  voted: number;
  roll: number;
  /** Whether there may be paper ballots, which `voted` leaves out. */
  isOnlineOnly?: boolean;
}

/** How many have voted, in words and as a bar; a cancelled election has no figures. */
export function Turnout({ phase, voted, roll, isOnlineOnly }: TurnoutProps) {
  const t = useTranslations('elections');
  const locale = useRegion();
  if (isCancelled(phase)) return null;
  return (
    <div className="turnout">
      <p className="small">
        {t(isOnlineOnly ? 'turnoutOnline' : 'turnout', { voted: formatNumber(voted, locale), roll: formatNumber(roll, locale) })}{' '}
        <span className="muted">({formatShare(shareOf(voted, roll), locale)})</span>
      </p>
      <div className="meter" aria-hidden="true">
        <span style={{ width: `${roll > 0 ? Math.min(100, (voted / roll) * 100) : 0}%` }} />
      </div>
    </div>
  );
}
