import { type ReactNode, Suspense } from 'react';
import { useTranslations } from 'use-intl';
import { Link, useLocation } from 'wouter';
import '../../styles/desk.css';
import { Icon } from '../../ui/Icon';
import { Skeleton } from '../../ui/Skeleton';
import { usePlaces } from './places';

/** Puts the other settings beside a page. A phone has room only for the way back to their list. */
export default function SettingsFrame({ children }: { children?: ReactNode }): ReactNode {
  const t = useTranslations();
  const [location] = useLocation();
  return (
    <div className="settings">
      <Link className="back" href="/app/settings">
        <Icon name="back" />
        {t('nav.settings')}
      </Link>
      <nav className="sidebar" aria-label={t('nav.settings')}>
        <ul>
          {usePlaces().map(({ name, to }) => (
            <li key={name}>
              <Link href={to} aria-current={to === location ? 'page' : undefined}>
                {t(`desk.settings.${name}.name`)}
              </Link>
            </li>
          ))}
        </ul>
      </nav>
      <Suspense fallback={<Skeleton />}>{children}</Suspense>
    </div>
  );
}
