/** The code and texts of the trustees' pages, and of the officers' outside `/app/admin`. `routes.tsx` has their paths. */
import type { ComponentType } from 'react';
import type { SectionName } from '../i18n/messages';
import { withTexts } from '../i18n/sections';

type Load = () => Promise<{ default: ComponentType }>;

const page = (code: Load, ...sections: SectionName[]): Load =>
  sections.reduceRight<Load>((load, section) => () => withTexts(section, load), code);

export const PAGES = {
  attendance: page(() => import('./meeting/minutes/AttendanceList'), 'proceedings'),
  backup: page(() => import('./backup/Backup'), 'admin', 'start'),
  count: page(() => import('./count/Count'), 'admin', 'count'),
  log: page(() => import('./admin/AuditLog'), 'admin'),
  mailServer: page(() => import('./mailServer/MailServer'), 'mail', 'mailServer'),
  members: page(() => import('./members/Members'), 'admin', 'desk', 'members'),
  network: page(() => import('./network/Network'), 'network'),
  organisation: page(() => import('./organisation/Organisation'), 'organisation'),
  outbox: page(() => import('./mail/Outbox'), 'mail'),
  outboxMail: page(() => import('./mail/OutboxMail'), 'mail'),
  partnerInvitation: page(() => import('./partner/Invitation'), 'partners'),
  partners: page(() => import('./partner/settings/Partners'), 'admin', 'partner', 'partners'),
  people: page(() => import('./people/People'), 'people'),
  retention: page(() => import('./settings/RetentionPage'), 'admin', 'desk', 'erasure'),
  settings: page(() => import('./settings/Settings'), 'desk'),
  start: page(() => import('./start/Start'), 'admin', 'members', 'mailServer', 'organisation', 'start'),
  trustee: page(() => import('./trustee/Trustee'), 'trustee', 'sealed', 'verify', 'trusteeKeys'),
  trusteeKey: page(() => import('./trustee/NewKey'), 'trustee', 'trusteeKeys'),
  webhooks: page(() => import('./webhooks/Webhooks'), 'webhooks'),
  welcome: page(() => import('./start/Welcome'), 'people', 'start'),
};

export type OfficePage = keyof typeof PAGES;
