import type { CardEvent, CardVoter } from '../service';

const WITH_LINK: readonly CardEvent['kind'][] = [
  'invitation',
  'reminder',
  'link-sent',
  'link-requested',
  'code-shown',
  'letter-printed',
];

const handsOver = ({ kind, state }: CardEvent): boolean =>
  WITH_LINK.includes(kind) && (state === undefined || state === 'sent' || state === 'waiting');

/** Whether a voter's link was replaced, and the new one has not been sent, shown or printed since. */
export function lacksNewLink({ link, history, is_letter_out: isLetterOut }: CardVoter): boolean {
  if (isLetterOut || link === 'over' || link === 'frozen' || link === 'own-key') return false;
  return history.find((event) => event.kind === 'link-replaced' || handsOver(event))?.kind === 'link-replaced';
}
