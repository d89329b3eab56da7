/** Formats numbers, names and times for a locale. */

export const formatNumber = (value: number, locale: string): string => new Intl.NumberFormat(locale).format(value);

/** Returns the decimal separator. */
export const decimalSign = (locale: string): string => new Intl.NumberFormat(locale).formatToParts(1.5).find(({ type }) => type === 'decimal')?.value ?? '.';

/** A decimal that the API sends as text, with the locale's separators and every digit kept. */
export function formatDecimal(value: string, locale: string): string {
  const [whole = '0', fraction] = value.split('.');
  const grouped = new Intl.NumberFormat(locale).format(BigInt(whole));
  return fraction === undefined ? grouped : grouped + decimalSign(locale) + fraction;
}

/** A share as the API sends it, such as `66.7`. */
export const formatShare = (share: string, locale: string): string =>
  new Intl.NumberFormat(locale, { style: 'percent', minimumFractionDigits: 1, maximumFractionDigits: 1 }).format(Number(share) / 100);

/** Groups digits in fours, for comparing by eye. */
export const formatDigits = (digits: string): string => digits.match(/.{1,4}/g)?.join(' ') ?? '';

/** Joins names, as in "A, B and C". Safari 14.0 has only commas. */
export const formatList = (names: string[], locale: string): string => (Intl.ListFormat ? new Intl.ListFormat(locale).format(names) : names.join(', '));

/** Keeps a name in Arabic or Hebrew script from drawing the numbers beside it into its own direction. Only for display. */
export const isolate = (name: string): string => (/[\u0590-\u08ff]/.test(name) ? `\u2068${name}\u2069` : name);

const DATE_TIME = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', hour: '2-digit', minute: '2-digit' } as const;

export function formatDateTime(iso: string, locale: string, timeZone?: string): string {
  return new Intl.DateTimeFormat(locale, { ...DATE_TIME, timeZone }).format(new Date(iso));
}

/** Names the user's zone too: a traveller's device may have another than they think, and one hour occurs twice each autumn. */
export const formatWithZone = (iso: string, locale: string): string =>
  new Intl.DateTimeFormat(locale, { ...DATE_TIME, timeZoneName: 'short' }).format(new Date(iso));

/** Formats the time of day, with seconds. */
export function formatClock(at: number, locale: string): string {
  return new Intl.DateTimeFormat(locale, { hour: '2-digit', minute: '2-digit', second: '2-digit' }).format(at);
}

/** Formats a date and time with seconds, for logs. */
export const formatMoment = (iso: string, locale: string): string =>
  new Intl.DateTimeFormat(locale, { ...DATE_TIME, second: '2-digit' }).format(new Date(iso));

/** Whether a date falls on the same day in both zones, so that the second one needs its time only. */
export function sameDay(iso: string, timeZone: string, other: string): boolean {
  const day = (zone: string) => new Date(iso).toLocaleDateString('en-CA', { timeZone: zone });
  return day(timeZone) === day(other);
}

export function formatTime(iso: string, locale: string, timeZone: string): string {
  return new Intl.DateTimeFormat(locale, { hour: '2-digit', minute: '2-digit', timeZone }).format(new Date(iso));
}

const UNITS: readonly [Intl.RelativeTimeFormatUnit, number][] = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
];

/** Formats a relative time in the largest unit that fits: “in 3 days”, “2 hours ago”. */
export function formatRelative(iso: string, now: number, locale: string): string {
  const distance = Date.parse(iso) - now;
  const [unit, size] = UNITS.find(([, size]) => Math.abs(distance) >= size) ?? (['minute', 60_000] as const);
  return new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }).format(Math.trunc(distance / size), unit);
}

export const localZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** A long hexadecimal digest in short, to compare at a glance. */
export const shortHash = (hash: string): string => `${hash.slice(0, 8)}…${hash.slice(-8)}`;
