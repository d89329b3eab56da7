import { useTranslations } from 'use-intl';

const KNOWN = ['draft', 'ready', 'scheduled', 'open', 'closed', 'tallied', 'published', 'cancelled'] as const;

/** A badge with an election's phase. */
export function PhaseChip({ phase }: { phase: string }) {
  const t = useTranslations('phases');
  const known = KNOWN.find((name) => name === phase);
  return <span className={`chip chip-${phase}`}>{known ? t(known) : phase}</span>;
}
