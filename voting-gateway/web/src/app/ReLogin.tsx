import { useTranslations } from 'use-intl';
import { WayBack } from '../pages/shortLink';
import { session, useSession } from '../session';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { Prompt } from './Prompt';

/** A sign-in dialog for an expired session. The page behind it keeps its state. */
export function ReLogin() {
  const t = useTranslations('login');
  const state = useSession();
  const account = state.status === 'expired' ? state.account : null;
  if (account?.election_id) {
    return (
      <Dialog open title={t('linkEndedTitle')}>
        <WayBack>
          <p>{t('linkEndedLead')}</p>
        </WayBack>
        <div>
          <Button variant="primary" onClick={session.abandon}>
            {t('linkEndedLeave')}
          </Button>
        </div>
      </Dialog>
    );
  }
  return (
    <Dialog open={account !== null} title={t('againTitle')}>
      {account && (
        <>
          <p>{t('againLead')}</p>
          <Prompt purpose="resume" account={account} />
          <Button variant="quiet" onClick={session.abandon}>
            {t('leave')}
          </Button>
        </>
      )}
    </Dialog>
  );
}
