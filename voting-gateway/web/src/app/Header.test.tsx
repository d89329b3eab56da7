import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { IntlProvider } from 'use-intl';
import { expect, it } from 'vitest';
import { catalogueOf } from '../i18n/catalogues';
import { session } from '../session';
import { Header } from './Header';

it('offers to sign in only once it is known that nobody is signed in', async () => {
  const messages = await catalogueOf('en');
  const page = document.createElement('div');
  const root = createRoot(page);
  flushSync(() =>
    root.render(
      <IntlProvider locale="en" messages={messages}>
        <QueryClientProvider client={new QueryClient()}>
          <Header />
        </QueryClientProvider>
      </IntlProvider>,
    ),
  );
  expect(page.textContent).toContain('Menu');
  expect(page.textContent).not.toContain('Sign in');
  flushSync(session.abandon);
  expect(page.textContent).toContain('Sign in');
  root.unmount();
});
