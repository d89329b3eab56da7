/** Provides the texts of the chosen language. Switching languages keeps the page's state. */
import { useEffect, useState, type ReactNode } from 'react';
import { IntlProvider } from 'use-intl';
import { reloadWhenBack } from '../app/comeBack';
import { useChosenLocale, type Locale } from '../preferences';
import { localZone } from '../ui/format';
import { catalogueOf } from './catalogues';
import type { adminEn } from './admin.en';
import type { countEn } from './count.en';
import type { en } from './en';
import type { mailEn } from './mail.en';
import type { minutesEn } from './minutes.en';
import type { network } from './network.en';
import type { peopleEn } from './people.en';
import type { sealedEn } from './sealed.en';
import type { trusteeEn } from './trustee.en';
import type { verifyEn } from './verify.en';

/** The shape of every catalogue: the keys of the English one. */
export type Catalogue = Widened<typeof en>;
/** All words that there are; those of sections are there on the pages of a section only (`sections.tsx`). */
export type Messages = Catalogue & {
  readonly admin: Widened<typeof adminEn>;
  readonly count: Widened<typeof countEn>;
  readonly mail: Widened<typeof mailEn>;
  readonly minutes: Widened<typeof minutesEn>;
  readonly network: Widened<typeof network>;
  readonly people: Widened<typeof peopleEn>;
  readonly sealed: Widened<typeof sealedEn>;
  readonly trustee: Widened<typeof trusteeEn>;
  readonly verify: Widened<typeof verifyEn>;
};
type Widened<T> = { readonly [K in keyof T]: T[K] extends string ? string : Widened<T[K]> };

declare module 'use-intl' {
  interface AppConfig {
    Locale: Locale;
    Messages: Messages;
  }
}

interface Loaded {
  locale: Locale;
  messages: Catalogue;
}

export function Languages({ children }: { children: ReactNode }) {
  const chosen = useChosenLocale();
  const [loaded, setLoaded] = useState<Loaded | null>(null);

  useEffect(() => {
    let current = true;
    let stop: (() => void) | undefined;
    void catalogueOf(chosen).then((messages) => {
      if (!current) return;
      document.documentElement.lang = chosen;
      setLoaded({ locale: chosen, messages });
    }, () => {
      // Without texts, not even an error page can be shown.
      if (current) stop = reloadWhenBack();
    });
    return () => {
      current = false;
      stop?.();
    };
  }, [chosen]);

  if (loaded === null) return null;
  return (
    <IntlProvider locale={loaded.locale} messages={loaded.messages} timeZone={localZone()}>
      {children}
    </IntlProvider>
  );
}
