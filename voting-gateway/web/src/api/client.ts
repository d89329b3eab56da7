/** The authenticated API client. It sends the access token, and refreshes it once if it has expired. */
import { HOME } from '../basePath';
import { session } from '../session';
import { createApi, send } from './http';
import { problemFrom, problemOf } from './problem';

const EXPIRED_CODES = new Set(['not_signed_in', 'session_ended']);

const withToken = (request: Request, token: string | null): Request => {
  const copy = request.clone();
  if (token !== null) copy.headers.set('authorization', `Bearer ${token}`);
  return copy;
};

async function isTokenExpired(response: Response): Promise<boolean> {
  if (response.status !== 401) return false;
  const body: unknown = await response.clone().json().catch(() => null);
  return typeof body === 'object' && body !== null && 'code' in body && EXPIRED_CODES.has(String(body.code));
}

async function sendAuthenticated(request: Request): Promise<Response> {
  const token = await session.token();
  const response = await send(withToken(request, token));
  if (token === null || !(await isTokenExpired(response))) return response;
  const fresh = await session.refresh(token);
  return fresh === null ? response : send(withToken(request, fresh));
}

export const api = createApi(sendAuthenticated);

/** Fetches raw bytes. Returns null on 403, and throws `Problem` on other errors. */
export async function fetchBytes(path: string): Promise<Uint8Array<ArrayBuffer> | null> {
  try {
    const response = await sendAuthenticated(new Request(HOME + path));
    if (response.status === 403) return null;
    if (!response.ok) throw problemOf(response, await response.json().catch(() => null));
    return new Uint8Array(await response.arrayBuffer());
  } catch (error) {
    throw problemFrom(error);
  }
}
