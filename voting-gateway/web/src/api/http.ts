/** The unauthenticated API client. */
import { createApi, timedFetch } from 'voting-sdk/api/http';
import { deviceSecret, namesDevice } from './device';
import { HOME } from '../basePath';
import { currentPass } from './pass';

export { expectSuccess, responseBody } from 'voting-sdk/api/http';

/** How far this device's clock is behind the gateway's. */
let clockLagMs = 0;

/** The gateway's time, to about a second. */
export const serverNow = (): number => Date.now() + clockLagMs;

/** Sends a request, with a timeout unless it `isSlow`. */
export async function send(request: Request, isSlow = false): Promise<Response> {
  if (namesDevice(request.url.slice(HOME.length))) request.headers.set('x-device', deviceSecret());
  const pass = currentPass();
  if (pass) request.headers.set('x-election-pass', pass);
  // A large list may take minutes to upload. The gateway responds soon after it has arrived, or has taken too long.
  const response = await (isSlow || request.headers.has('prefer') ? fetch : timedFetch)(request);
  // A response from a cache has an old date.
  if (response.headers.get('cache-control') === 'no-store') clockLagMs = Date.parse(response.headers.get('date') ?? '') - Date.now() || 0;
  return response;
}

/** Requests that need no session: signing in, public data, and casting a signed ballot. */
export const publicApi = createApi(HOME, (request) => send(request));
