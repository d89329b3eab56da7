/** Detours: pages that return to another page afterwards, such as the sign-in page. */
import { BASE } from '../basePath';

export const START_PAGE = '/app/elections';
/** Where organisers start instead. */
export const TODAY_PAGE = '/app/admin';

/** Returns the current address within the application. */
export const currentPath = (): string => location.pathname.slice(BASE.length) + location.search + location.hash;

/** Returns the address of `page` with the way back. A fragment stays a fragment, so that no server logs it. */
export function detour(page: string, back: string): string {
  const [path = '', fragment] = back.split('#');
  return `${page}?back=${encodeURIComponent(path)}${fragment ? `#${fragment}` : ''}`;
}

/** Reads the way back. Only pages of the application are accepted, to prevent open redirects. */
export function wayBack({ search, hash }: Pick<URL, 'search' | 'hash'>): string {
  const back = new URLSearchParams(search).get('back') ?? '';
  if (!/^\/app\/(?!login|signed-in)[\w/?=&.-]*$/.test(back) || back.includes('..')) return START_PAGE;
  return back === '/app/device' ? back + hash : back;
}
