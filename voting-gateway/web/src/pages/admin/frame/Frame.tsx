/** The head that an election's and a meeting's pages share: title, state, actions and tabs. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { Icon } from '../../../ui/Icon';
import { Page } from '../../../ui/Page';

export interface Tab {
  to: string;
  label: string;
  isCurrent: boolean;
}

interface FrameProps {
  title: string;
  /** The list that this election or meeting is in. */
  list: { to: string; label: string };
  state: ReactNode;
  actions: ReactNode;
  tabs: readonly Tab[];
  children: ReactNode;
}

export function Frame({ title, list, state, actions, tabs, children }: FrameProps): ReactNode {
  const t = useTranslations('desk');
  return (
    <div className="desk">
      <Page
        title={title}
        part={tabs.find(({ isCurrent }) => isCurrent)?.label}
        actions={actions}
        over={
          <div className="row">
            <Link className="back" href={list.to}>
              <Icon name="back" />
              {list.label}
            </Link>
            {state}
          </div>
        }
        tabs={
          <nav className="nav tabs no-print" aria-label={t('tabs.label', { title })}>
            <ul>
              {tabs.map(({ to, label, isCurrent }) => (
                <li key={to}>
                  <Link href={to} aria-current={isCurrent ? 'page' : undefined}>
                    {label}
                  </Link>
                </li>
              ))}
            </ul>
          </nav>
        }
      >
        {children}
      </Page>
    </div>
  );
}
