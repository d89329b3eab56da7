/**
 * Sections: texts that load with the pages that need them, and extend the base catalogue.
 *
 * After a language switch, a page stays in the old language until the new texts have loaded.
 */
import { useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { IntlProvider, useLocale, useMessages } from 'use-intl';
import { chosenLocale, type Locale } from '../preferences';
import { Skeleton } from '../ui/Skeleton';
import { type Messages, type SectionName, SECTIONS } from './messages';

type Words = Partial<Pick<Messages, SectionName>>;

const loaded = new Map<string, Words>();

export async function loadWords(name: SectionName, locale: Locale): Promise<Words> {
  const words = { [name]: (await SECTIONS[name][locale]()).default };
  loaded.set(`${name}.${locale}`, words);
  return words;
}

interface Shown {
  locale: Locale;
  messages: Messages;
}

export function Section({ name, children }: { name: SectionName; children: ReactNode }) {
  const locale = useLocale();
  const base = useMessages() as Messages;
  const [shown, setShown] = useState<Shown | null>(() => {
    const words = loaded.get(`${name}.${locale}`);
    return words ? { locale, messages: { ...base, ...words } } : null;
  });

  const isShown = shown?.locale === locale;
  useEffect(() => {
    if (isShown) return;
    let current = true;
    // On failure, keep the current texts. The next language switch retries.
    void loadWords(name, locale).then((words) => current && setShown({ locale, messages: { ...base, ...words } }), () => undefined);
    return () => {
      current = false;
    };
  }, [name, locale, base, isShown]);

  if (shown === null) return <Skeleton />;
  return (
    <IntlProvider locale={shown.locale} messages={shown.messages}>
      {children}
    </IntlProvider>
  );
}

interface PageModule<P> {
  default: ComponentType<P>;
}

/** Loads a component and a section's texts in parallel, and provides the texts to the component. */
export async function withWords<P extends object = object>(name: SectionName, load: () => Promise<PageModule<P>>): Promise<PageModule<P>> {
  const [{ default: Page }] = await Promise.all([load(), loadWords(name, chosenLocale())]);
  return {
    default: (props: P) => (
      <Section name={name}>
        <Page {...props} />
      </Section>
    ),
  };
}
