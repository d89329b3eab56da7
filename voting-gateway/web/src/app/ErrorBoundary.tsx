import { Component, useEffect, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../ui/Button';
import { Page } from '../ui/Page';
import { isLoadError, reloadWhenOnline } from './reload';

interface Props {
  children: ReactNode;
  /** Whether a reload would lose something, and so must be left to the user. */
  mustStay?: boolean;
  /** Stands in for a part that the page can do without. */
  fallback?: ReactNode;
}

interface State {
  failed: 'fault' | 'unloaded' | null;
}

/** Catches a page's render and load errors, so that the rest of the application keeps working. */
export class ErrorBoundary extends Component<Props, State> {
  override state: State = { failed: null };

  static getDerivedStateFromError(error: unknown): State {
    return { failed: isLoadError(error) ? 'unloaded' : 'fault' };
  }

  override render(): ReactNode {
    const { failed } = this.state;
    const { children, mustStay, fallback = <ErrorPage isUnloaded={failed === 'unloaded' && !mustStay} /> } = this.props;
    return failed ? fallback : children;
  }
}

function ErrorPage({ isUnloaded }: { isUnloaded: boolean }) {
  const t = useTranslations();
  useEffect(() => (isUnloaded ? reloadWhenOnline() : undefined), [isUnloaded]);
  return (
    <Page title={t(isUnloaded ? 'offline.unloaded' : 'fault.title')} lead={t(isUnloaded ? 'offline.body' : 'fault.lead')} narrow>
      <div className="row">
        <Button variant="primary" onClick={() => location.reload()}>
          {t('fault.reload')}
        </Button>
      </div>
    </Page>
  );
}
