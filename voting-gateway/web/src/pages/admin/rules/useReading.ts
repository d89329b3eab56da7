import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useLocale } from 'use-intl';
import type { NewContest } from 'voting-sdk/api/types';
import { requestOf } from '../draft';
import type { QuestionDraft } from '../model';
import { useDebounced } from '../useDebounced';
import { type Reading, type ReadingRequest, readRules } from './service';

/** Returns the question to try its rules on. Its texts and voters are left out, so that editing them asks nothing. */
export function contestFor(question: QuestionDraft): NewContest {
  const { rules, groups, audience, text, attachments, presentations, options, ...contest } = requestOf(question);
  return { ...contest, title: 'Question', options: options.map(({ name }) => ({ name, description: '' })) };
}

/** Returns the question to try other rules on. It states no seats and no limits, because they would overrule the file's. */
export function openContestFor(question: QuestionDraft): NewContest {
  const { title, method, options } = contestFor(question);
  return { title, method, options };
}

export interface LiveReading {
  /** The latest answer. Unless it `isCurrent`, it is about earlier rules. */
  reading: Reading | undefined;
  isCurrent: boolean;
  error: Error | null;
  retry: () => void;
}

/** Has the gateway read rules back whenever they stop changing. An answer is kept under its request, so a late one is never shown. */
export function useReading(request: Omit<ReadingRequest, 'language'>, isNeeded = true): LiveReading {
  const language = useLocale();
  const wanted = isNeeded ? JSON.stringify({ ...request, language }) : '';
  const asked = useDebounced(wanted);
  const { data, error, isPlaceholderData, isPending, refetch } = useQuery({
    queryKey: ['rules', 'reading', asked],
    queryFn: ({ signal }) => readRules(JSON.parse(asked), signal),
    enabled: asked !== '',
    placeholderData: keepPreviousData,
    staleTime: Number.POSITIVE_INFINITY,
  });
  return { reading: data, isCurrent: asked === wanted && !isPlaceholderData && !isPending, error, retry: () => void refetch() };
}
