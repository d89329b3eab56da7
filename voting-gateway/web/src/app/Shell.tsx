/** The layout around every page. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useRoute } from 'wouter';
import { Announcer } from '../ui/announcer';
import { useOnline } from '../ui/hooks';
import { Toasts } from '../ui/toasts';
import { Footer } from './Footer';
import { Header } from './Header';
import { PasskeyAdvice } from './PasskeyAdvice';
import { Shortcuts } from './Shortcuts';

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
  if (isScreen) return <main>{children}</main>;
  return (
    <div className={isLetters ? 'frame frame-bare' : 'frame'}>
      <a className="skip" href="#main">
        {t('common.skip')}
      </a>
      <Header />
      <Offline />
      <main id="main" tabIndex={-1} className="main bar">
        <PasskeyAdvice />
        {children}
      </main>
      <Footer />
      <Toasts />
      <Announcer />
      <Shortcuts />
    </div>
  );
}
