/** The table of sections, and the types of all texts, which derive from the English files. */
import type { MessageKeys, NestedKeyOf } from 'use-intl';
import type { Locale } from '../preferences';
import type { Catalogue } from './catalogues';

/** Texts that load only with the pages that need them. */
export const SECTIONS = {
  access: { en: () => import('./access.en'), de: () => import('./access.de') },
  admin: { en: () => import('./admin.en'), de: () => import('./admin.de') },
  board: { en: () => import('./board.en'), de: () => import('./board.de') },
  chair: { en: () => import('./chair.en'), de: () => import('./chair.de') },
  check: { en: () => import('./check.en'), de: () => import('./check.de') },
  count: { en: () => import('./count.en'), de: () => import('./count.de') },
  files: { en: () => import('./files.en'), de: () => import('./files.de') },
  keyboard: { en: () => import('./keyboard.en'), de: () => import('./keyboard.de') },
  mail: { en: () => import('./mail.en'), de: () => import('./mail.de') },
  members: { en: () => import('./members.en'), de: () => import('./members.de') },
  mailServer: { en: () => import('./mailServer.en'), de: () => import('./mailServer.de') },
  minutes: { en: () => import('./minutes.en'), de: () => import('./minutes.de') },
  network: { en: () => import('./network.en'), de: () => import('./network.de') },
  paper: { en: () => import('./paper.en'), de: () => import('./paper.de') },
  people: { en: () => import('./people.en'), de: () => import('./people.de') },
  proceedings: { en: () => import('./proceedings.en'), de: () => import('./proceedings.de') },
  phone: { en: () => import('./phone.en'), de: () => import('./phone.de') },
  questions: { en: () => import('./questions.en'), de: () => import('./questions.de') },
  restore: { en: () => import('./restore.en'), de: () => import('./restore.de') },
  result: { en: () => import('./result.en'), de: () => import('./result.de') },
  results: { en: () => import('./results.en'), de: () => import('./results.de') },
  sealed: { en: () => import('./sealed.en'), de: () => import('./sealed.de') },
  security: { en: () => import('./security.en'), de: () => import('./security.de') },
  signIn: { en: () => import('./signIn.en'), de: () => import('./signIn.de') },
  trustee: { en: () => import('./trustee.en'), de: () => import('./trustee.de') },
  trusteeMail: { en: () => import('./trusteeMail.en'), de: () => import('./trusteeMail.de') },
  verify: { en: () => import('./verify.en'), de: () => import('./verify.de') },
};

export type SectionName = keyof typeof SECTIONS;

/** All texts. At run time a page has only the base catalogue and its own sections. */
export type Messages = Catalogue & { [Name in SectionName]: Awaited<ReturnType<(typeof SECTIONS)[Name]['en']>>['default'] };

export type MessageKey = MessageKeys<Messages, NestedKeyOf<Messages>>;

declare module 'use-intl' {
  interface AppConfig {
    Locale: Locale;
    Messages: Messages;
  }
}
