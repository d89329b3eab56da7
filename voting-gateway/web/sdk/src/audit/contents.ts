/** The rules for a proceeding that need no state (docs/SPEC.md, section 28). */
import { isLine } from '../ballot/text.js';
import type { Declaration, Proceeding } from './proceeding.js';
import { isQuorum } from './questions.js';

const MAX_TITLE_BYTES = 300;
const MAX_REASON_BYTES = 1_000;
const MAX_TEXT_BYTES = 20_000;
const MAX_ATTACHMENTS = 10;
const MAX_ELECTED = 1_000;
/** The last millisecond of the year 9999. */
const MAX_TIME = 253_402_300_799_999n;

export function isSound(proceeding: Proceeding): boolean {
  switch (proceeding.kind) {
    case 'procedure':
      return !proceeding.secondCall || isQuorum(proceeding.secondCall);
    case 'notice':
      return isVenue(proceeding.startsAt ?? 0n, proceeding.place);
    case 'adjournment':
      return isVenue(proceeding.until, proceeding.place);
    case 'topic': {
      const { title, text, attachments } = proceeding;
      const areNamed = attachments.every(({ name }) => isTitle(name));
      return isTitle(title) && isParagraph(text, MAX_TEXT_BYTES) && attachments.length <= MAX_ATTACHMENTS && areNamed;
    }
    case 'order':
      return new Set(proceeding.items).size === proceeding.items.length;
    case 'amendment':
      return proceeding.wording !== '' && isParagraph(proceeding.wording, MAX_TEXT_BYTES);
    case 'decision':
      return isWellWorded(proceeding) && isConsistent(proceeding);
    case 'retraction':
      return isLine(proceeding.reason, MAX_REASON_BYTES);
    default:
      return true;
  }
}

const isTitle = (text: string): boolean => isLine(text, MAX_TITLE_BYTES);

/** A paragraph may be empty, and may have a line feed wherever a line may have a space. */
export const isParagraph = (text: string, maxBytes: number): boolean => text === '' || isLine(text.replace(/\n/g, ' '), maxBytes);

const isVenue = (time: bigint, place: string): boolean => time <= MAX_TIME && isParagraph(place, MAX_REASON_BYTES);

const isWellWorded = ({ title, wording, ruling }: Declaration): boolean =>
  isTitle(title) &&
  isParagraph(wording, MAX_TEXT_BYTES) &&
  (ruling.kind !== 'elected' || (ruling.names.length >= 1 && ruling.names.length <= MAX_ELECTED && ruling.names.every(isTitle)));

/** A majority of hands may still be too small, so it can be rejected. */
function isConsistent({ manner, hands, ruling }: Declaration): boolean {
  const isRejected = ruling.kind === 'rejected';
  if (manner === 'unopposed') return !hands && !isRejected;
  if (!hands) return true;
  return manner === 'hands' ? isRejected || hands.inFavour > hands.against : hands.inFavour === hands.against;
}
