import { useTranslations } from 'use-intl';
import type { Method } from '../../api/types';
import type { MessageKey } from '../../i18n/messages';

/** Returns a function that gives the one-sentence explanation of a count method, if it has one. */
export function useMethodHint(): (method: Method) => string | undefined {
  const t = useTranslations();
  return (method) => {
    const key = `admin.questions.explain.${method}` as MessageKey;
    return t.has(key) ? t(key) : undefined;
  };
}
