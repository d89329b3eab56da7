/** What members and the office both read about a call: its deadlines and its rules. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useRegion } from '../../ui/hooks';
import { inFull } from '../meeting/notice/parts';
import { RuleSentences } from './RuleSentences';
import type { NominationList } from './service';

/** Returns a sentence or two on how far nominations have come. `format` writes a deadline. */
export function useStageText({ stage, call }: NominationList, format = inFull): string {
  const t = useTranslations('nominate.stage');
  const region = useRegion();
  const last = call.support_deadline ?? call.deadline;
  const text = t(stage, { at: format(stage === 'supporting' ? last : call.deadline, region) });
  const hasMoreTime = stage === 'proposing' && Date.parse(last) > Date.parse(call.deadline);
  return hasMoreTime ? `${text} ${t('moreTime', { at: format(last, region) })}` : text;
}

export function CallRules({
  list: { call, for_candidates: candidates, for_motions: motions },
}: {
  list: NominationList;
}): ReactNode {
  return (
    <>
      {candidates && <RuleSentences kind="candidate" rules={call.rules} needed={candidates.supporters} />}
      {motions && <RuleSentences kind="motion" rules={call.motion_rules ?? call.rules} needed={motions.supporters} />}
    </>
  );
}
