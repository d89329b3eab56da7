/** A page that stays open across an upgrade can no longer load its scripts. Trying again cannot help then, but reloading does. */
import { Problem } from 'voting-sdk/api/problem';
import { isGatewayUp, isLoadError } from '../../app/reload';
import { tabStorage } from '../../storage';

const RELOADED_AT = 'voting.reloaded';
/** A script that is missing for another reason must not cause a loop. */
const RELOAD_EVERY_MS_MIN = 60_000;

let hasMissedScript = false;

/** Whether this page must be reloaded before it can cast a ballot. */
export const isOutdated = (): boolean => hasMissedScript;

/** Runs a task that loads scripts. If they are gone, it throws `outdated`, and calls `onOutdated` once that has been handled. */
export async function despiteUpgrade<T>(task: () => Promise<T>, onOutdated: () => void): Promise<T> {
  try {
    return await task();
  } catch (error) {
    if (!isLoadError(error) || !(await isGatewayUp())) throw error;
  }
  // The network may have come back only just now.
  return task().catch((error: unknown) => {
    if (!isLoadError(error)) throw error;
    hasMissedScript = true;
    setTimeout(onOutdated);
    throw new Problem({ code: 'outdated', status: 410 });
  });
}

export function reloadAfterUpgrade(): void {
  if (Date.now() - Number(tabStorage.get(RELOADED_AT)) < RELOAD_EVERY_MS_MIN) return;
  tabStorage.set(RELOADED_AT, String(Date.now()));
  location.reload();
}
