import { lazy, Suspense } from 'react';
import { useTranslations } from 'use-intl';
import { withTexts } from '../i18n/sections';
import { useAccount } from '../session';
import { isOfficer } from '../session/person';
import { GuideLink } from '../ui/GuideLink';
import { useOrganisation } from './organisation';

// Every page has the footer, so it must not fail with a file that does not load.
const Tools = lazy(() => withTexts('tools', () => import('./Tools')).catch(() => ({ default: () => null })));

export function Footer() {
  const t = useTranslations('footer');
  const { contact, email, phone, privacy_url: privacy, imprint_url: imprint } = useOrganisation();
  const hasContact = contact || email || phone;
  const account = useAccount();
  return (
    <footer className={hasContact ? 'footer' : 'footer no-print'}>
      <div className="bar">
        {hasContact && (
          <p className="row">
            <span>{t('contact', { name: contact ?? '' })}</span>
            {email && <a href={`mailto:${email.replace(/[%?#&]/g, encodeURIComponent)}`}>{email}</a>}
            {phone && <a href={`tel:${phone.replace(/\(0\)|[^+\d]/g, '')}`}>{phone}</a>}
          </p>
        )}
        <div className="row no-print">
          <GuideLink reader="voter" />
          {privacy && <a href={privacy} target="_blank" rel="noreferrer">{t('privacy')}</a>}
          {imprint && <a href={imprint} target="_blank" rel="noreferrer">{t('imprint')}</a>}
        </div>
      </div>
      {/* The footer is hidden while anything is busy, so it does not jump. */}
      <Suspense fallback={<div aria-busy="true" />}>{isOfficer(account) && <Tools />}</Suspense>
    </footer>
  );
}
