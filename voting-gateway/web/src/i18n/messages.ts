/** The types of all texts, which derive from the English files. */
import type { MessageKeys, NestedKeyOf } from 'use-intl';
import type { Locale } from '../preferences';

/** The texts that every page has. */
export type Catalogue = typeof import('../../../locales/en/base.json');

/** Texts that load only with the pages that need them. */
export interface Sections {
  access: typeof import('../../../locales/en/access.json');
  admin: typeof import('../../../locales/en/admin.json');
  board: typeof import('../../../locales/en/board.json');
  cancelled: typeof import('../../../locales/en/cancelled.json');
  chair: typeof import('../../../locales/en/chair.json');
  check: typeof import('../../../locales/en/check.json');
  count: typeof import('../../../locales/en/count.json');
  decisions: typeof import('../../../locales/en/decisions.json');
  desk: typeof import('../../../locales/en/desk.json');
  erased: typeof import('../../../locales/en/erased.json');
  erasure: typeof import('../../../locales/en/erasure.json');
  fate: typeof import('../../../locales/en/fate.json');
  files: typeof import('../../../locales/en/files.json');
  guarded: typeof import('../../../locales/en/guarded.json');
  keyboard: typeof import('../../../locales/en/keyboard.json');
  lapses: typeof import('../../../locales/en/lapses.json');
  letter: typeof import('../../../locales/en/letter.json');
  mail: typeof import('../../../locales/en/mail.json');
  mailServer: typeof import('../../../locales/en/mailServer.json');
  members: typeof import('../../../locales/en/members.json');
  membersOnly: typeof import('../../../locales/en/membersOnly.json');
  minutes: typeof import('../../../locales/en/minutes.json');
  mistakes: typeof import('../../../locales/en/mistakes.json');
  network: typeof import('../../../locales/en/network.json');
  nominate: typeof import('../../../locales/en/nominate.json');
  nominations: typeof import('../../../locales/en/nominations.json');
  notice: typeof import('../../../locales/en/notice.json');
  organisation: typeof import('../../../locales/en/organisation.json');
  ownRules: typeof import('../../../locales/en/ownRules.json');
  paper: typeof import('../../../locales/en/paper.json');
  partner: typeof import('../../../locales/en/partner.json');
  partners: typeof import('../../../locales/en/partners.json');
  people: typeof import('../../../locales/en/people.json');
  phone: typeof import('../../../locales/en/phone.json');
  proceedings: typeof import('../../../locales/en/proceedings.json');
  questions: typeof import('../../../locales/en/questions.json');
  remedies: typeof import('../../../locales/en/remedies.json');
  restore: typeof import('../../../locales/en/restore.json');
  result: typeof import('../../../locales/en/result.json');
  results: typeof import('../../../locales/en/results.json');
  ruled: typeof import('../../../locales/en/ruled.json');
  sealed: typeof import('../../../locales/en/sealed.json');
  security: typeof import('../../../locales/en/security.json');
  signIn: typeof import('../../../locales/en/signIn.json');
  tools: typeof import('../../../locales/en/tools.json');
  start: typeof import('../../../locales/en/start.json');
  trustee: typeof import('../../../locales/en/trustee.json');
  trusteeKeys: typeof import('../../../locales/en/trusteeKeys.json');
  trusteeMail: typeof import('../../../locales/en/trusteeMail.json');
  verify: typeof import('../../../locales/en/verify.json');
  webhooks: typeof import('../../../locales/en/webhooks.json');
}

export type SectionName = keyof Sections;

/** All texts. At run time a page has only the base catalogue and its own sections. */
export type Messages = Catalogue & Sections;

export type MessageKey = MessageKeys<Messages, NestedKeyOf<Messages>>;

declare module 'use-intl' {
  interface AppConfig {
    Locale: Locale;
    Messages: Messages;
  }
}
