import { useEffect, useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { confirmation } from '../api/client';
import { useAccount } from '../session';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { Prompt } from './Prompt';

const cancel = (): void => confirmation.answer(false);

/** Asks for a proof of identity whenever a request needs one. */
export function ConfirmDialog() {
  const t = useTranslations();
  const account = useAccount();
  const isAsking = useSyncExternalStore(confirmation.subscribe, confirmation.isAsking);
  // The Back button leaves the page that asked.
  useEffect(() => {
    addEventListener('popstate', cancel);
    return () => removeEventListener('popstate', cancel);
  }, []);
  return (
    <Dialog open={isAsking} title={t('account.confirm')} onDismiss={cancel}>
      {account && <Prompt purpose="confirm" account={account} />}
      <Button variant="quiet" onClick={cancel}>
        {t('common.cancel')}
      </Button>
    </Dialog>
  );
}
