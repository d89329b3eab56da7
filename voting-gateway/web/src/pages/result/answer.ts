/** Names an answer to a motion. The server gives a motion English answers, whatever the language of its meeting. */
export function answerIn(t: (key: 'for' | 'against') => string, name: string): string {
  if (name === 'For') return t('for');
  return name === 'Against' ? t('against') : name;
}
