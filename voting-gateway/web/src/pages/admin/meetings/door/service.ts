/** API calls for people whom the door cannot simply check in. */
import type { LateRequest } from 'voting-sdk/api/types';
import { uploadOf } from '../../list/upload';
import { requestLateVoters } from '../../service';
import { NO_LIST } from '../../voterList';

export interface Newcomer {
  /** Their member number or email address. */
  label: string;
  name: string;
  /** With a decimal point. */
  weight: string;
}

/** Asks a second organiser to add one member to the roll. */
export async function requestMember(id: string, { label, name, weight }: Newcomer, reason: string): Promise<LateRequest> {
  // In a list, 1.125 could be more than a thousand, but 1.1250 cannot.
  const cells = [label, name, weight.replace(/\.\d{3}$/, '$&0')].map((cell) => `"${cell.trim().replaceAll('"', '""')}"`);
  const text = `${label.includes('@') ? 'email' : 'number'},name,weight\n${cells.join(',')}\n`;
  return requestLateVoters(id, await uploadOf({ ...NO_LIST, text }), reason);
}
