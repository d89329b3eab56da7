/**
 * The route table: each page's path and access rule. The pages below `/app/admin` are in `pages/admin/frame/index.tsx`.
 *
 * A new page is one entry here and one file with a default export. Its code and its section of texts load on the first visit.
 */
import { lazy, type ComponentType, type LazyExoticComponent } from 'react';
import type { Role } from 'voting-sdk/api/types';
import { preloadedOr } from './app/preload';
import { withTexts } from './i18n/sections';
import type { OfficePage } from './pages/office';

/** `public`: everyone. `member`: any signed-in user. A role: its holders and administrators. */
export type Access = 'public' | 'member' | Role;

interface AppRoute {
  path: string;
  access: Access;
  page: LazyExoticComponent<ComponentType>;
  /** Whether officers see it among the settings. `pages/settings/places.ts` lists those. */
  isSetting?: boolean;
}

/** The files and texts of officers' and trustees' pages are listed apart, so that voters do not load the list. */
const officePage = (name: OfficePage): AppRoute['page'] => lazy(() => import('./pages/office').then(({ PAGES }) => PAGES[name]()));

export const routes: readonly AppRoute[] = [
  { path: '/vote', access: 'public', page: lazy(preloadedOr('Enter', () => import('./pages/Enter'))) },
  { path: '/vote/:id', access: 'public', page: lazy(preloadedOr('Enter', () => import('./pages/Enter'))) },
  { path: '/vote/:id/nominations/*?', access: 'public', page: lazy(() => import('./pages/nominations')) },
  { path: '/app/login', access: 'public', page: lazy(() => withTexts('signIn', () => import('./pages/Login'))) },
  { path: '/app/signed-in', access: 'public', page: lazy(() => withTexts('signIn', () => import('./pages/signIn/SignedIn'))) },
  { path: '/app/account', access: 'member', page: lazy(() => withTexts('signIn', () => withTexts('security', () => withTexts('people', () => import('./pages/account/Account'))))) },
  { path: '/app/device', access: 'member', page: lazy(() => withTexts('signIn', () => withTexts('security', () => import('./pages/account/Device')))) },
  { path: '/app/password', access: 'public', page: lazy(() => withTexts('people', () => import('./pages/people/SetPassword'))) },
  { path: '/app/forgotten', access: 'public', page: lazy(() => withTexts('people', () => import('./pages/people/Forgotten'))) },
  { path: '/app/elections', access: 'public', page: lazy(preloadedOr('Elections', () => import('./pages/Elections'))) },
  { path: '/app/elections/:id', access: 'public', page: lazy(() => import('./pages/Election')) },
  { path: '/app/elections/:id/vote', access: 'member', page: lazy(preloadedOr('Vote', () => import('./pages/vote/Vote'))) },
  { path: '/app/elections/:id/receipt', access: 'member', page: lazy(preloadedOr('Receipt', () => import('./pages/Receipt'))) },
  { path: '/app/elections/:id/result', access: 'public', page: lazy(() => withTexts('result', () => import('./pages/result/Result'))) },
  { path: '/app/elections/:id/minutes', access: 'public', page: lazy(() => withTexts('minutes', () => withTexts('result', () => import('./pages/result/Minutes')))) },
  { path: '/app/elections/:id/board', access: 'public', page: lazy(() => withTexts('board', () => import('./pages/Board'))) },
  { path: '/app/meetings/:id/screen', access: 'public', page: lazy(() => withTexts('proceedings', () => withTexts('result', () => import('./pages/meeting/screen/Screen')))) },
  { path: '/app/meetings/:id/minutes', access: 'public', page: lazy(() => withTexts('minutes', () => withTexts('result', () => import('./pages/meeting/minutes/Minutes')))) },
  { path: '/app/meetings/:id/attendance', access: 'organiser', page: officePage('attendance') },
  { path: '/app/meetings/:id', access: 'public', page: lazy(() => withTexts('phone', () => withTexts('notice', () => import('./pages/meeting/phone/Phone')))) },
  { path: '/app/meetings/:id/tablet', access: 'public', page: lazy(() => withTexts('phone', () => withTexts('notice', () => import('./pages/meeting/phone/Tablet')))) },
  { path: '/app/results', access: 'member', page: lazy(() => withTexts('results', () => import('./pages/Results'))) },
  { path: '/app/check', access: 'public', page: lazy(() => withTexts('check', () => import('./pages/check/Check'))) },
  { path: '/app/check-seal', access: 'public', page: lazy(() => withTexts('sealed', () => import('./pages/verify/CheckSeal'))) },
  { path: '/app/check-seal/:id/:code', access: 'public', page: lazy(() => withTexts('sealed', () => withTexts('verify', () => import('./pages/verify/PublishedSeal')))) },
  { path: '/app/guarded/*', access: 'public', page: lazy(() => import('./pages/guarded')) },
  { path: '/count', access: 'public', page: officePage('count'), isSetting: true },
  { path: '/app/admin/partners', access: 'admin', page: officePage('partners'), isSetting: true },
  { path: '/app/partner', access: 'public', page: officePage('partnerInvitation') },
  { path: '/app/admin/*?', access: 'organiser', page: lazy(() => withTexts('admin', () => withTexts('desk', () => import('./pages/admin/frame')))) },
  { path: '/app/settings', access: 'member', page: officePage('settings') },
  { path: '/app/retention', access: 'admin', page: officePage('retention'), isSetting: true },
  { path: '/app/webhooks', access: 'admin', page: officePage('webhooks'), isSetting: true },
  { path: '/app/welcome', access: 'public', page: officePage('welcome') },
  { path: '/app/start', access: 'admin', page: officePage('start') },
  { path: '/app/backup', access: 'admin', page: officePage('backup'), isSetting: true },
  { path: '/app/mail-server', access: 'admin', page: officePage('mailServer'), isSetting: true },
  { path: '/app/organisation', access: 'admin', page: officePage('organisation'), isSetting: true },
  { path: '/app/outbox', access: 'admin', page: officePage('outbox') },
  { path: '/app/outbox/:mail', access: 'admin', page: officePage('outboxMail') },
  { path: '/app/members/:label?', access: 'organiser', page: officePage('members') },
  { path: '/app/people', access: 'admin', page: officePage('people'), isSetting: true },
  { path: '/app/log', access: 'auditor', page: officePage('log'), isSetting: true },
  { path: '/app/trustee', access: 'public', page: officePage('trusteeKey') },
  { path: '/app/trustee/:id', access: 'public', page: officePage('trustee') },
  { path: '/app/network', access: 'public', page: officePage('network'), isSetting: true },
  { path: '/app/practice', access: 'public', page: lazy(() => import('./pages/practice')) },
  { path: '/app/keyboard', access: 'public', page: lazy(() => withTexts('keyboard', () => import('./pages/Keyboard'))) },
];
