/**
 * Returns a percentage with one decimal, rounded half up. It uses the same integer arithmetic as the gateway and the command
 * line, so that all show the same figure.
 */
export function shareOf(part: number, whole: number): string {
  if (whole <= 0) return '0.0';
  const [parts, base] = [BigInt(part), BigInt(whole)];
  const tenths = (parts * 2_000n + base) / (base * 2n);
  return `${tenths / 10n}.${tenths % 10n}`;
}
