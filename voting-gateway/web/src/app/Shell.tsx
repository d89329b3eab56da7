/** The layout around every page. */
import { lazy, type ReactNode, Suspense } from 'react';
import { useTranslations } from 'use-intl';
import { useRoute } from 'wouter';
import { useHistoryState } from 'wouter/use-browser-location';
import { withTexts } from '../i18n/sections';
import { useAccount } from '../session';
import { Announcer } from '../ui/announcer';
import { useOnline } from '../ui/hooks';
import { Toasts } from '../ui/toasts';
import { Footer } from './Footer';
import { Header } from './Header';
import type { Arrival } from './PasskeyAdvice';
import { Shortcuts } from './Shortcuts';

// Only organisers get it, and their page must not fail with a file that does not load.
const PasskeyAdvice = lazy(() => withTexts('signIn', () => import('./PasskeyAdvice')).catch(() => ({ default: () => null })));

function Offline() {
  const t = useTranslations('offline');
  if (useOnline()) return null;
  return (
    <div className="offline">
      <p className="bar">
        <strong>{t('title')}</strong> {t('banner')}
      </p>
    </div>
  );
}

export function Shell({ children }: { children: ReactNode }) {
  const t = useTranslations();
  // A projector shows its page and nothing else.
  const [isScreen] = useRoute('/app/meetings/:id/screen');
  // Letters have a letterhead of their own, and their addresses must stay in the envelope's window.
  const [isLetters] = useRoute('/app/admin/*/letters');
  const account = useAccount();
  const arrival = useHistoryState<Arrival | null>();
  if (isScreen) return <main>{children}</main>;
  return (
    <div className={isLetters ? 'frame frame-bare' : 'frame'}>
      <a className="skip" href="#main">
        {t('common.skip')}
      </a>
      <Header />
      <Offline />
      <main id="main" tabIndex={-1} className="main bar">
        <Suspense>{account !== null && arrival?.advise === account.id && <PasskeyAdvice />}</Suspense>
        {children}
      </main>
      <Footer />
      <Toasts />
      <Announcer />
      <Shortcuts />
    </div>
  );
}
