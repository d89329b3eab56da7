/** Picks the reader's language from what the gateway has worded in each of its languages, or else English. */
export function inLanguage<T>(texts: Record<string, T> | undefined, locale: string): T | undefined {
  const [language = locale] = locale.split('-');
  return texts?.[locale] ?? texts?.[language] ?? texts?.en;
}
