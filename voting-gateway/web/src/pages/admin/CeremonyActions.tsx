import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import type { Election, Sealing } from 'voting-sdk/api/types';
import { HOME } from '../../basePath';
import { getElectionDetails } from '../../services/elections';
import { usePassFragment } from '../../services/visibility';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { toast } from '../../ui/toasts';
import { awaited, stepOf } from '../sealed/sealing';
import { ActionDialog } from './ActionDialog';
import { excludeMissingTrustees, publishElection } from './service';
import { WeightsWarning } from './WeightsWarning';

interface CeremonyActionsProps {
  election: Election;
  sealing: Sealing;
  onChanged: () => void;
}

/** An organiser's actions during and after the key ceremony. */
export function CeremonyActions({ election, sealing, onChanged }: CeremonyActionsProps) {
  const t = useTranslations('admin.ceremony');
  const queries = useQueryClient();
  const [dialog, setDialog] = useState<'announce' | 'leaveOut' | null>(null);
  const { id, context, roll_size: count } = election;
  const trustees = `/app/trustee/${id}${usePassFragment(id)}`;
  const step = stepOf(sealing);
  const names = awaited(sealing);
  const left = sealing.trustees.filter(({ active, number }) => active && !sealing.waits_for.includes(number)).length;
  // Enough trustees must remain to decrypt.
  const canLeaveOut = step !== null && step !== 'sign' && sealing.waits_for.length > 0 && left >= sealing.threshold;
  const done = (message: 'announced' | 'leftOut') => (answer: Election) => {
    setDialog(null);
    queries.setQueryData(['election', id], answer);
    onChanged();
    toast(t(message));
  };
  const common = { onFailed: onChanged, onLeave: () => setDialog(null) };
  return (
    <div className="stack">
      <p>{t(step === null ? 'done' : 'next')}</p>
      {step !== null && (
        <div className="stack-tight">
          <p className="small">
            {t('address')}: <Link href={trustees}>{HOME + trustees}</Link>
          </p>
          <div>
            <CopyButton text={HOME + trustees} label={t('copyAddress')} />
          </div>
        </div>
      )}
      <div className="row">
        {!election.meeting && (
          <Button variant="primary" large aria-disabled={step !== null} onClick={() => setDialog('announce')}>
            {t('announce')}
          </Button>
        )}
        {canLeaveOut && (
          <Button className="danger-text" aria-label={t('leaveOutLabel', { names })} onClick={() => setDialog('leaveOut')}>
            {t('leaveOut')}
          </Button>
        )}
      </div>
      {step !== null && <p className="small muted">{t(step === 'sign' ? 'signHint' : 'notYet')}</p>}
      <p className="small muted">{t('editHint')}</p>
      {dialog === 'announce' && (
        <ActionDialog {...common} title={t('announceTitle')} action={t('announce')} run={() => publishElection(id, context)} onDone={done('announced')}>
          <p>{t('announceBody', { count })}</p>
          <WeightsWarning id={id} />
        </ActionDialog>
      )}
      {dialog === 'leaveOut' && (
        <ActionDialog
          {...common}
          title={t('leaveOutTitle')}
          action={t('leaveOut')}
          run={async () => {
            await excludeMissingTrustees(id);
            return getElectionDetails(id);
          }}
          onDone={done('leftOut')}
        >
          <p>{t('leaveOutBody', { names })}</p>
          <p>{t('leaveOutFew', { left, threshold: sealing.threshold })}</p>
        </ActionDialog>
      )}
    </div>
  );
}
