import { type ReactNode, useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { useMenu } from '../../../ui/useMenu';

/**
 * The rarer actions of a page. Each child is a `Button` or a `ButtonLink` without a wrapper, and may have a dialog beside it. A closed
 * menu would hide that dialog, so the menu stays open behind it and closes afterwards.
 */
export function MoreMenu({ children }: { children: ReactNode }): ReactNode {
  const t = useTranslations('desk');
  const menu = useMenu();
  useEffect(() => {
    const details = menu.current;
    if (!details) return;
    let hadDialog = false;
    const observer = new MutationObserver(() => {
      const hasDialog = details.querySelector('dialog[open]') !== null;
      if (hadDialog && !hasDialog) {
        details.open = false;
        details.querySelector('summary')?.focus();
      }
      hadDialog = hasDialog;
    });
    observer.observe(details, { subtree: true, childList: true, attributeFilter: ['open'] });
    // A link to a part of the open page changes no path, so nothing else would close the menu.
    const close = ({ target }: Event): void => {
      if ((target as Element).matches('.more-panel > a')) details.open = false;
    };
    details.addEventListener('click', close);
    return () => {
      observer.disconnect();
      details.removeEventListener('click', close);
    };
  }, [menu]);
  return (
    <details className="menu" ref={menu}>
      <summary className="button more-button">{t('more')}</summary>
      <div className="more-panel">{children}</div>
    </details>
  );
}
