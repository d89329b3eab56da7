import { useTranslations } from 'use-intl';
import { isCancelled, isDraft, isOver } from 'voting-sdk/api/phases';

function stageOf(phase: string) {
  if (isDraft(phase)) return 'draft';
  if (isOver(phase)) return isCancelled(phase) ? 'cancelled' : 'over';
  return phase === 'open' ? 'open' : 'announced';
}

/** A badge with a meeting's phase. */
export function MeetingChip({ phase }: { phase: string }) {
  const t = useTranslations('admin.meetings.stages');
  return <span className={`chip chip-${phase}`}>{t(stageOf(phase))}</span>;
}
