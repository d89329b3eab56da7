/** Test support: renders a component with its texts. */
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { configure } from '@testing-library/dom';
import { type ReactNode, Suspense } from 'react';
import { createRoot } from 'react-dom/client';
import { renderToStaticMarkup } from 'react-dom/server';
import { IntlProvider } from 'use-intl';
import { onTestFinished } from 'vitest';
import { catalogueOf, sectionOf } from '../../i18n/catalogues';
import type { Messages, SectionName } from '../../i18n/messages';
import type { Locale } from '../../preferences';

// Only a hang should fail on a busy machine.
configure({ asyncUtilTimeout: 20_000 });

/** Renders a component into the document, until the test ends. */
export async function show(node: ReactNode, sections: SectionName[] = [], locale: Locale = 'en'): Promise<void> {
  const texts = await Promise.all(sections.map(async (name) => [name, await sectionOf(name, locale)]));
  const messages = { ...(await catalogueOf(locale)), ...Object.fromEntries(texts) } as Messages;
  const box = document.body.appendChild(document.createElement('div'));
  const root = createRoot(box);
  onTestFinished(() => {
    root.unmount();
    box.remove();
  });
  root.render(
    <QueryClientProvider client={new QueryClient({ defaultOptions: { queries: { retry: false } } })}>
      <IntlProvider locale={locale} messages={messages} timeZone="UTC">
        <Suspense>{node}</Suspense>
      </IntlProvider>
    </QueryClientProvider>,
  );
}

/** Renders a component once, without effects. */
export function rendered(node: ReactNode, messages: object, locale: Locale = 'en'): HTMLElement {
  const box = document.createElement('div');
  box.innerHTML = renderToStaticMarkup(
    <IntlProvider locale={locale} messages={messages as Messages} timeZone="UTC">
      {node}
    </IntlProvider>,
  );
  return box;
}
