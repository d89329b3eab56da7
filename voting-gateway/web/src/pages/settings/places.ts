/** The pages under Settings. */
import { useQuery } from '@tanstack/react-query';
import { mayOpen } from '../../app/Guard';
import { useAccount } from '../../session';
import { copySetupQuery } from '../backup/service';

const PLACES = [
  { name: 'organisation', to: '/app/organisation', access: 'admin' },
  { name: 'people', to: '/app/people', access: 'admin' },
  { name: 'mail', to: '/app/mail-server', access: 'admin' },
  { name: 'backup', to: '/app/backup', access: 'admin' },
  { name: 'partners', to: '/app/admin/partners', access: 'admin' },
  { name: 'retention', to: '/app/retention', access: 'admin' },
  { name: 'webhooks', to: '/app/webhooks', access: 'admin' },
  { name: 'log', to: '/app/log', access: 'auditor' },
  { name: 'network', to: '/app/network', access: 'public' },
  { name: 'count', to: '/count', access: 'public' },
] as const;

/** Returns the pages that the user may open, and that this server has. */
export function usePlaces(): (typeof PLACES)[number][] {
  const roles = useAccount()?.roles ?? null;
  const source = useQuery({ ...copySetupQuery, enabled: mayOpen('admin', roles) }).data?.source ?? 'unavailable';
  return PLACES.filter(({ name, access }) => mayOpen(access, roles) && (name !== 'backup' || source !== 'unavailable'));
}
