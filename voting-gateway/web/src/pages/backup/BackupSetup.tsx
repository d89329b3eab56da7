import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { ConfirmButtons } from '../admin/ConfirmButtons';
import { CopyNotice } from '../admin/CopyNotice';
import { PlaceForm } from './PlaceForm';
import { RecoveryKey } from './RecoveryKey';
import { type CopySetup, copySetupQuery, endCopy } from './service';

/** Shows, sets up and ends the continuous copy. `onDone` runs once a place is saved and its key is put away. */
export function BackupSetup({ onDone }: { onDone?: () => void }): ReactElement {
  const t = useTranslations('start.backup');
  const queries = useQueryClient();
  const query = useQuery(copySetupQuery);
  // The key stays out of the cache, so that it is gone with this page.
  const [recoveryKey, setRecoveryKey] = useState<string>();
  const changed = ({ recovery_key: key, ...setup }: CopySetup): void => {
    queries.setQueryData(copySetupQuery.queryKey, setup);
    void queries.invalidateQueries({ queryKey: ['copy'] });
    setRecoveryKey(key);
  };
  const saved = (setup: CopySetup): void => {
    changed(setup);
    toast(t('saved'));
    if (setup.recovery_key === undefined) onDone?.();
  };
  const kept = (): void => {
    setRecoveryKey(undefined);
    onDone?.();
  };
  return (
    <Loaded query={query}>
      {({ source, place, wait, is_on_same_disk: isOnSameDisk }) => (
        <div className="stack-wide">
          {source === 'stored' && isOnSameDisk && (
            <Notice tone="warning">
              <p>{t('sameDisk')}</p>
            </Notice>
          )}
          {recoveryKey !== undefined && place ? (
            <RecoveryKey recoveryKey={recoveryKey} place={place} onKept={kept} />
          ) : (
            <>
              {source !== 'nowhere' && <CopyNotice />}
              {(source !== 'nowhere' || place) && (
                <Notice tone={source === 'nowhere' ? 'warning' : 'info'}>
                  <p style={{ overflowWrap: 'anywhere' }}>{t(`sources.${source}`, { place: place?.to ?? '' })}</p>
                  {source === 'stored' && <p>{t('keyAgain')}</p>}
                  {source === 'stored' && <EndButton onEnded={changed} />}
                </Notice>
              )}
              {(source === 'nowhere' || source === 'stored') && (
                <PlaceForm key={source} place={place} waits={wait} onSaved={saved} />
              )}
            </>
          )}
        </div>
      )}
    </Loaded>
  );
}

function EndButton({ onEnded }: { onEnded: (setup: CopySetup) => void }): ReactElement {
  const t = useTranslations('start.backup.end');
  const [isAsking, setIsAsking] = useState(false);
  const ending = useMutation({ mutationFn: endCopy, onSuccess: onEnded });
  const keep = (): void => setIsAsking(false);
  const answers = <ConfirmButtons confirm={t('confirm')} back={t('keep')} mutation={ending} onBack={keep} />;
  return (
    <>
      <Button onClick={() => setIsAsking(true)}>{t('confirm')}</Button>
      <Dialog open={isAsking} title={t('title')} onDismiss={keep} actions={answers}>
        <p>{t('body')}</p>
        {ending.error && <AdminProblem error={ending.error} />}
      </Dialog>
    </>
  );
}
