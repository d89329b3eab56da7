/** The page on which an administrator sets up and tests mail. Providers return to it after the consent. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/admin.css';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { LoadedPage } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { ConfirmButtons } from '../admin/ConfirmButtons';
import { StatusNotices } from '../mail/StatusNotices';
import { SetupForm } from './SetupForm';
import { askForConsent, handInConsent, remove, type SetupState, sendTest, setupQuery } from './service';
import { TrialNotices } from './TrialNotices';

export default function MailServer() {
  const t = useTranslations('mailServer');
  const queries = useQueryClient();
  const query = useQuery(setupQuery);
  const testing = useMutation({ mutationFn: sendTest });
  const connecting = useMutation({
    mutationFn: askForConsent,
    onSuccess: ({ url }) => {
      location.assign(url);
    },
  });
  const changed = async (state: SetupState): Promise<void> => {
    await queries.cancelQueries(setupQuery);
    queries.setQueryData(setupQuery.queryKey, state);
    testing.reset();
    await queries.invalidateQueries({ queryKey: ['mailings'] });
  };
  const { refusal, error } = useConsentAnswer(changed);
  const saved = (state: SetupState): void => {
    void changed(state);
    if (state.needs_consent) connecting.mutate();
    else toast(t('saved'));
    window.scrollTo(0, 0);
  };
  const failure = error ?? connecting.error ?? testing.error;

  return (
    <LoadedPage query={query} title={t('title')}>
      {(state) => {
        const { source, settings, needs_consent: needsConsent } = state;
        return (
          <Page title={t('title')} lead={t('lead')}>
            <div className="stack-wide">
              <section className="stack" aria-label={t('state')}>
                <Notice tone={needsConsent || source === 'unavailable' ? 'warning' : 'info'}>
                  <p>{needsConsent ? t('needsConsent') : t(`sources.${source}`, { sender: settings?.sender ?? '' })}</p>
                </Notice>
                <StatusNotices />
                {refusal !== undefined && (
                  <Notice tone="danger" title={t('refused')} urgent>
                    <p>{refusal}</p>
                  </Notice>
                )}
                {failure && <AdminProblem error={failure} />}
                {testing.data && <TrialNotices trial={testing.data} />}
                <div className="row">
                  {(source === 'configuration' || (source === 'stored' && !needsConsent)) && (
                    <Button
                      busy={testing.isPending}
                      onClick={() => {
                        testing.mutate();
                      }}
                    >
                      {t('test.send')}
                    </Button>
                  )}
                  {settings?.oauth && (
                    <Button
                      busy={connecting.isPending}
                      onClick={() => {
                        connecting.mutate();
                      }}
                    >
                      {t(needsConsent ? 'connect' : 'reconnect')}
                    </Button>
                  )}
                  {settings && <RemoveButton onRemoved={changed} />}
                </div>
              </section>
              {(source === 'nowhere' || source === 'stored') && <SetupForm key={source} state={state} onSaved={saved} />}
            </div>
          </Page>
        );
      }}
    </LoadedPage>
  );
}

/** Hands in the answer that the provider has put into the page's address. */
function useConsentAnswer(onConnected: (state: SetupState) => Promise<void>) {
  const t = useTranslations('mailServer');
  const [answer] = useState(() => new URLSearchParams(location.search));
  const hasBegun = useRef(false);
  const { mutate, error } = useMutation({
    mutationFn: handInConsent,
    onSuccess: async (state) => {
      await onConnected(state);
      toast(t('connected'));
    },
  });
  useEffect(() => {
    // The code works only once, but React may run an effect twice.
    if (hasBegun.current) return;
    hasBegun.current = true;
    history.replaceState(null, '', location.pathname);
    const [state, code] = [answer.get('state'), answer.get('code')];
    if (state !== null && code !== null) mutate({ state, code });
  }, [answer, mutate]);
  return { error, refusal: answer.get('error_description') ?? answer.get('error') ?? undefined };
}

function RemoveButton({ onRemoved }: { onRemoved: (state: SetupState) => Promise<void> }) {
  const t = useTranslations('mailServer.remove');
  const common = useTranslations('common');
  const [asks, setAsks] = useState(false);
  const removing = useMutation({ mutationFn: remove, onSuccess: onRemoved });
  const leave = (): void => {
    setAsks(false);
  };
  return (
    <>
      <Button
        onClick={() => {
          setAsks(true);
        }}
      >
        {t('ask')}
      </Button>
      <Dialog
        open={asks}
        title={t('title')}
        onDismiss={leave}
        actions={<ConfirmButtons confirm={t('confirm')} back={common('cancel')} mutation={removing} onBack={leave} />}
      >
        <p>{t('body')}</p>
        {removing.error && <AdminProblem error={removing.error} />}
      </Dialog>
    </>
  );
}
