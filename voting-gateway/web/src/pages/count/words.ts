/** Adapts the library's messages to this page. */
import { useTranslations } from 'use-intl';
import type { MessageKey } from '../../i18n/messages';
import { rewriteMessage } from './protocol';

/** Returns a function that rewrites a library message with this page's field labels. */
export function useRewriteMessage(): (text: string) => string {
  const t = useTranslations();
  return (text) =>
    rewriteMessage(text, (setting) => {
      const key = `count.settings.${setting}` as MessageKey;
      return t.has(key) ? t(key) : undefined;
    });
}

/** Returns a function that translates a format's name, with the library's name as the fallback. */
export function useFormatName(): (format: string, isWorkbook: boolean, otherwise?: string) => string {
  const t = useTranslations();
  return (format, isWorkbook, otherwise = format) => {
    const key = `count.formats.${format}` as MessageKey;
    if (!t.has(key)) return otherwise;
    return format === 'blt' ? t(key) : t(`count.tables.${isWorkbook ? 'workbook' : 'text'}`, { columns: t(key) });
  };
}
