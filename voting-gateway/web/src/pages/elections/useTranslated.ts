import { useMemo } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { translated } from 'voting-sdk/api/languages';
import type { Election } from 'voting-sdk/api/types';

/** Names an answer to a motion. The server gives a motion English answers, whatever the language of its question. */
export const answerIn = (t: (key: 'For' | 'Against') => string, name: string): string =>
  name === 'For' || name === 'Against' ? t(name) : name;

/** Returns the election with its texts in the page's language, if it has them. Rules know options by their `listed` names. */
export function useTranslated<E extends Election | undefined>(election: E): E {
  const locale = useLocale();
  const t = useTranslations('vote');
  return useMemo(() => {
    if (!election) return election;
    const shown = translated(election, locale);
    const contests = shown.contests.map((contest, place) =>
      contest.motion
        ? { ...contest, options: contest.options.map((one) => ({ ...one, name: answerIn(t, one.name) })) }
        : { ...contest, ...(contest.rules && { listed: election.contests[place]?.options }) },
    );
    return { ...shown, contests };
  }, [election, locale, t]);
}
