import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { SetupForm } from '../mailServer/SetupForm';
import { askForConsent, type SetupState, sendTest, setupQuery, type Trial } from '../mailServer/service';
import { TrialNotices } from '../mailServer/TrialNotices';

/** Sets up mail, and goes on only once a test mail has left. */
export function MailStep({ onDone }: { onDone: () => void }): ReactElement {
  const t = useTranslations();
  const queries = useQueryClient();
  const query = useQuery(setupQuery);
  const connecting = useMutation({ mutationFn: askForConsent, onSuccess: ({ url }) => location.assign(url) });
  const testing = useMutation({ mutationFn: sendTest });
  const tested = ({ to, send_error: sendError, mailbox_error: mailboxError }: Trial): void => {
    if (sendError !== undefined || mailboxError !== undefined) return;
    toast(t('mailServer.test.sent', { to }));
    onDone();
  };
  const saved = (state: SetupState): void => {
    queries.setQueryData(setupQuery.queryKey, state);
    if (state.needs_consent) connecting.mutate();
    else testing.mutate(undefined, { onSuccess: tested });
  };
  const failure = connecting.error ?? testing.error;
  return (
    <Loaded query={query}>
      {(state) =>
        state.source === 'configuration' ? (
          <Notice>
            <p>{t('mailServer.sources.configuration')}</p>
          </Notice>
        ) : (
          <div className="stack">
            <SetupForm state={state} onSaved={saved} />
            <p role="status">{testing.isPending && t('start.mail.testing')}</p>
            {failure && <AdminProblem error={failure} />}
            {testing.data && <TrialNotices trial={testing.data} />}
          </div>
        )
      }
    </Loaded>
  );
}
