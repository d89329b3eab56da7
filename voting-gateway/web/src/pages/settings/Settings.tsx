import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import '../../styles/desk.css';
import { Page } from '../../ui/Page';
import { usePlaces } from './places';

/** Lists the settings, each with what it is for. */
export default function Settings(): ReactNode {
  const t = useTranslations();
  return (
    <Page title={t('nav.settings')} narrow>
      <ul className="rows">
        {usePlaces().map(({ name, to }) => (
          <li key={name}>
            <div>
              <Link href={to}>{t(`desk.settings.${name}.name`)}</Link>
              <p className="small muted">{t(`desk.settings.${name}.hint`)}</p>
            </div>
          </li>
        ))}
      </ul>
    </Page>
  );
}
