import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { announce } from '../ui/announcer';
import { Button } from '../ui/Button';
import { Notice } from '../ui/Notice';

/** The history state of the first page after signing in. */
export interface Arrival {
  /** The id of the account that should add a passkey. */
  advise?: string;
}

function dismiss(): void {
  history.replaceState(null, '');
  document.querySelector('h1')?.focus();
}

/** Recommends a passkey, once for each sign-in. */
export default function PasskeyAdvice() {
  const t = useTranslations('signIn.advice');
  const title = t('title');
  // The focus starts below it, at the page's heading.
  useEffect(() => announce(title), [title]);
  return (
    <div className="advice no-print">
      <Notice title={title}>
        <p>{t('body')}</p>
        <div className="row">
          <Link className="button" href="/app/account" onClick={dismiss}>
            {t('add')}
          </Link>
          <Button variant="quiet" onClick={dismiss}>
            {t('later')}
          </Button>
        </div>
      </Notice>
    </div>
  );
}
