import { serverNow } from '../api/http';
import { useNow, useRegion } from './hooks';
import { formatDateTime, formatRelative, formatTime, formatWithZone, localZone, sameDay } from './format';

/** A time in the user's time zone. */
export function TimeText({ iso }: { iso: string }) {
  const locale = useRegion();
  return <time dateTime={iso}>{formatWithZone(iso, locale)}</time>;
}

/** A time in the user's time zone and in UTC, which the ledger uses. */
export function BothZones({ iso }: { iso: string }) {
  const locale = useRegion();
  const zone = localZone();
  const utc = sameDay(iso, zone, 'UTC') ? formatTime(iso, locale, 'UTC') : formatDateTime(iso, locale, 'UTC');
  return (
    <time dateTime={iso}>
      {formatDateTime(iso, locale)} <span className="muted">{zone.replaceAll('_', ' ')}</span>
      {zone !== 'UTC' && <span className="muted"> · {utc} UTC</span>}
    </time>
  );
}

/** A relative time that updates itself. It goes by the gateway's clock, as deadlines do. */
export function RelativeTime({ iso }: { iso: string }) {
  const locale = useRegion();
  useNow(30_000);
  return <>{formatRelative(iso, serverNow(), locale)}</>;
}
