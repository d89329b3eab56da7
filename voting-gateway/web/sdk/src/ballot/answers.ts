/** Tells answers from candidates (docs/SPEC.md, 25.1). Only a candidate can be withdrawn. */

export const ANSWERS = [
  'yes|no|aye|nay|for|against|in favour|in favor|opposed|approve|reject|accept|agree|disagree',
  'ja|nein|dafür|dagegen|zustimmung|ablehnung|ich stimme zu|ich lehne ab|annehmen|ablehnen|i abstain',
  "oui|non|pour|contre|d'accord|pas d'accord|je m'abstiens",
  'sí|si|a favor|en contra|de acuerdo|en desacuerdo|abstención|me abstengo',
  'sì|a favore|contro|favorevole|contrario|astensione|astenuto|mi astengo',
  'ie|na|nage|ydw|nac ydw|o blaid|yn erbyn|cytuno|anghytuno|ymatal',
].flatMap((words) => words.split('|'));

/** Matches options such as "none of the above" (voting-core/count/src/order.rs). */
const NOBODY =
  /^(none of |neither of |abstain|abstention|re-?open nominations|keiner? der |keiner? von |enthaltung|ich enthalte mich)/i;

interface Asked {
  options: readonly { name: string }[];
  motion?: boolean | undefined;
  reopen?: number | null | undefined;
}

/** Whether an option is a side of a motion, re-opens nominations, or has a name such as "No" or "None of these". */
export function isAnswer({ options, motion, reopen }: Asked, option: number): boolean {
  const name = options[option]?.name ?? '';
  const word = name
    .trim()
    .replace(/[.!]+$/, '')
    .replaceAll('’', "'")
    .toLowerCase();
  return motion === true || reopen === option || ANSWERS.includes(word) || NOBODY.test(name);
}
