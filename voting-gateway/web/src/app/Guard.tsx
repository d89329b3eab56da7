import type { ReactNode } from 'react';
import { Redirect, useLocation } from 'wouter';
import { Forbidden } from '../pages/Forbidden';
import type { Access } from '../routes';
import { useAccount } from '../session';
import { detour } from './detour';

/** Returns the path of the sign-in page, which redirects to `back` afterwards. */
export const loginPath = (back: string): string => detour('/app/login', back);

export function mayOpen(access: Access, roles: readonly string[] | null): boolean {
  if (access === 'public') return true;
  return roles !== null && (access === 'member' || roles.includes(access) || roles.includes('admin'));
}

/** Renders its children if the user has access. Otherwise redirects to the sign-in page or shows `Forbidden`. */
export function Guard({ access, children }: { access: Access; children: ReactNode }) {
  const account = useAccount();
  const [location] = useLocation();
  if (mayOpen(access, account?.roles ?? null)) return <>{children}</>;
  if (account === null) return <Redirect to={loginPath(location + window.location.search + window.location.hash)} replace />;
  return <Forbidden />;
}
