import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { useLocation } from 'wouter';
import { Field } from '../../../ui/Field';
import { toast } from '../../../ui/toasts';
import { ActionDialog } from '../ActionDialog';
import { CheckField } from '../fields';
import { replace } from './service';

export function ReplaceDialog({ election, onLeave }: { election: Election; onLeave: () => void }) {
  const t = useTranslations('remedies.replace');
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  // The fields stay if the first half of the request has cancelled the election.
  const [isStopped] = useState(isCancelled(election.phase));
  const [reason, setReason] = useState('');
  const [isMissing, setMissing] = useState(false);
  const [stop, setStop] = useState(false);
  const [newLinks, setNewLinks] = useState(false);
  const refresh = (): void => void queries.invalidateQueries();
  return (
    <ActionDialog
      title={t('title')}
      action={t('action')}
      isReady={() => {
        const isComplete = isStopped || reason.trim() !== '';
        setMissing(!isComplete);
        return isComplete;
      }}
      run={() => replace(election.id, { reason: reason.trim() || undefined, stop, new_links: newLinks })}
      onDone={({ id }) => {
        refresh();
        toast(t('done'));
        onLeave();
        navigate(`/app/admin/${id}/edit?step=questions`);
      }}
      onFailed={refresh}
      onLeave={onLeave}
    >
      <p>{t(isStopped ? 'bodyCancelled' : 'body')}</p>
      {!isStopped && (
        <>
          <Field
            label={t('reason')}
            hint={t('reasonHint')}
            error={isMissing ? t('reasonMissing') : undefined}
            value={reason}
            required
            onChange={({ target }) => setReason(target.value)}
          />
          <CheckField label={t('stop')} hint={t('stopHint')} checked={stop} onChange={setStop} />
        </>
      )}
      <CheckField label={t('newLinks')} hint={t('newLinksHint')} checked={newLinks} onChange={setNewLinks} />
    </ActionDialog>
  );
}
