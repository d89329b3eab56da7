/** API calls for people whom the door cannot simply check in. */
import type { LateRequest } from 'voting-sdk/api/types';
import { requestLateVoter } from '../../late/service';

export interface Newcomer {
  /** Their member number or email address. */
  label: string;
  name: string;
  /** With a decimal point. */
  weight: string;
}

/** Asks a second organiser to add one member to the roll. */
export function requestMember(id: string, { label, name, weight }: Newcomer, reason: string): Promise<LateRequest> {
  return requestLateVoter(id, { [label.includes('@') ? 'email' : 'number']: label, name, weight }, [], reason);
}
