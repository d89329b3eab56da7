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

/** Whether a voter has a link that can be replaced, and that somebody may have been given. Links can be exported without a trace. */
export function mayBeOut({ link, history, link_also_at: alsoAt }: CardVoter): boolean {
  if (link === 'over' || link === 'frozen' || link === 'own-key' || link === 'struck') return false;
  return link !== 'not-announced' || alsoAt !== undefined || history.some(({ kind }) => kind !== 'link-replaced');
}
