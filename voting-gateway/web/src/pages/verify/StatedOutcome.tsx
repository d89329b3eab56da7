/** The outcome of a question that took more than one count. The server works it out, so it is marked as the server's word. */
import { useQuery } from '@tanstack/react-query';
import { createContext, type ReactNode, useContext } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { inLanguage } from '../../i18n/inLanguage';
import { resultsQuery } from '../../services/results';
import { meetingQuery } from '../meeting/api';
import { isPartial, partOf, type QuestionOutcome } from '../result/outcome';

export const StatedOutcomes = createContext<readonly QuestionOutcome[]>([]);

/** Fetches the outcomes of an election, of a vote, or of all the items of a meeting. */
export function useOutcomesOf({ id, meeting, phase }: Election, enabled: boolean): QuestionOutcome[] {
  const isMeeting = meeting === id;
  const isCounted = phase === 'tallied' || phase === 'published';
  const agenda = useQuery({ ...meetingQuery(id), staleTime: 0, enabled: enabled && isMeeting }).data?.agenda ?? [];
  const result = useQuery({ ...resultsQuery(id), staleTime: 0, enabled: enabled && !isMeeting && isCounted }).data;
  if (!isMeeting) return result?.outcomes ?? [];
  return agenda.flatMap((item) => [item, ...item.amendments]).flatMap(({ outcomes = [] }) => outcomes);
}

/** Returns a question's outcome, unless this vote's count says it all. */
export function useStatedOutcome(vote: string, contest: number): QuestionOutcome | undefined {
  const part = partOf(useContext(StatedOutcomes), vote, contest);
  return isPartial(part) ? part?.outcome : undefined;
}

export function StatedOutcome({ outcome }: { outcome: QuestionOutcome }): ReactNode {
  const t = useTranslations('verify.count');
  const locale = useLocale();
  return (
    <p>
      <strong>{inLanguage(outcome.summary, locale)}</strong> <span className="muted">{t('stated')}</span>
    </p>
  );
}

/** What this browser's count gave. It only stands out if it is the outcome. */
export function Recounted({ isOutcome, children }: { isOutcome: boolean; children: string }): ReactNode {
  const t = useTranslations('verify.count');
  return isOutcome ? <strong>{children}</strong> : t('alone', { verdict: children });
}
