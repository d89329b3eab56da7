import { Suspense, useEffect, useRef, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { useOrganisation } from '../app/organisation';
import { GuideLink, type Reader } from './GuideLink';
import { Icon } from './Icon';
import { Skeleton } from './Skeleton';

interface PageProps {
  title: string;
  lead?: ReactNode;
  /** The link to the parent page. */
  back?: { to: string; label: string };
  /** Shown above the heading, such as a status or the election's name. */
  over?: ReactNode;
  /** An icon for a heading that states an outcome. */
  mark?: 'success' | 'danger';
  /** Links to this reader's guide, below the heading. */
  guide?: Reader;
  /** The page's main action, and at most two more. They are beside the heading, which needs `desk.css`. */
  actions?: ReactNode;
  /** Leads to the other pages with this heading. */
  tabs?: ReactNode;
  /** Tells it from those pages in the document's title. */
  part?: string;
  narrow?: boolean;
  children?: ReactNode;
}

/** The first page leaves the focus alone. Every later page focuses its heading. */
const opened = location.href;
let hasMoved = false;

/** A page. It sets the document title, and focuses its heading after navigation. */
export function Page({ title, lead, back, over, mark, guide, actions, tabs, part, narrow = false, children }: PageProps) {
  const t = useTranslations();
  const { name } = useOrganisation();
  const heading = useRef<HTMLHeadingElement>(null);

  useEffect(() => {
    document.title = `${part ? `${part} – ` : ''}${title} – ${name || t('common.product')}`;
  }, [part, title, name, t]);

  useEffect(() => {
    hasMoved ||= location.href !== opened;
    if (!hasMoved) return;
    heading.current?.focus({ preventScroll: true });
    window.scrollTo(0, 0);
  }, []);

  return (
    <div className={narrow ? 'page page-narrow' : 'page'}>
      <header className={actions ? 'page-head with-actions' : 'page-head'}>
        {back && (
          <Link className="back" href={back.to}>
            <Icon name="back" />
            {back.label}
          </Link>
        )}
        {over}
        {mark && (
          <span className={`mark mark-${mark}`}>
            <Icon name={mark} />
          </span>
        )}
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        {lead && <p className="lead">{lead}</p>}
        {guide && (
          <p className="small">
            <GuideLink reader={guide} />
          </p>
        )}
        {actions && <div className="row page-actions">{actions}</div>}
        {tabs}
      </header>
      {/* Wait for all lazy components, to avoid layout shifts. */}
      <Suspense fallback={<Skeleton />}>{children}</Suspense>
    </div>
  );
}
