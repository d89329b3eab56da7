/** Chooses the first page after signing in. */
import type { Account, ElectionListItem } from 'voting-sdk/api/types';
import { detour, START_PAGE, TODAY_PAGE } from '../../app/detour';
import type { Arrival } from '../../app/PasskeyAdvice';
import { getEligibleElections, isDue } from '../../services/elections';
import { runsElections } from '../../session/person';
import { passkeysWork } from './passkeys';
import { getGroupStatus, getMethods, getSecurity, lacksRequiredFactor } from './service';

export interface Landing {
  to: string;
  state?: Arrival;
}

/** Returns the ballot of the election that a voter came for, or their only open one. Otherwise returns `back`. */
export function ballotOr(back: string, elections: Pick<ElectionListItem, 'id' | 'standing'>[]): string {
  const open = elections.filter(isDue).map(({ id }) => `/app/elections/${id}`);
  if (open.includes(back)) return `${back}/vote`;
  return back === START_PAGE && open.length === 1 ? `${open[0]}/vote` : back;
}

export async function landingOf(account: Account, back: string, isFromProvider: boolean): Promise<Landing> {
  const isOrganiser = runsElections(account);
  // Organisers who name no election have rarely come to vote.
  const wanted = isOrganiser && back === START_PAGE ? TODAY_PAGE : back;
  const to = isFromProvider && wanted !== TODAY_PAGE ? ballotOr(back, await getEligibleElections()) : wanted;
  // Voting needs no role, so nothing interrupts it.
  if (to.startsWith('/app/account') || /\/vote\b/.test(to)) return { to };
  // Someone who has lost their roles is no organiser, and the account page tells them why.
  if (isFromProvider && (await getGroupStatus()).withheld_by.length > 0) return { to: detour('/app/account', to) };
  if (!isOrganiser) return { to };
  const [security, methods] = await Promise.all([getSecurity(), getMethods()]);
  if (lacksRequiredFactor(security)) return { to: detour('/app/account', to) };
  const isAdvised = security.passkeys.length === 0 && passkeysWork(methods) && !to.startsWith('/app/device');
  return isAdvised ? { to, state: { advise: account.id } } : { to };
}
