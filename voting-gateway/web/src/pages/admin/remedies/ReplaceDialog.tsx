import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { useLocation } from 'wouter';
import { Field } from '../../../ui/Field';
import { toast } from '../../../ui/toasts';
import { ActionDialog, useRequiredText } from '../ActionDialog';
import { CheckField } from '../fields';
import { replace } from './service';

export function ReplaceDialog({ election, onLeave }: { election: Election; onLeave: () => void }) {
  const t = useTranslations('remedies.replace');
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  // The fields stay if the first half of the request has cancelled the election.
  const [isStopped] = useState(isCancelled(election.phase));
  const reason = useRequiredText(t('reasonMissing'));
  const [stop, setStop] = useState(false);
  const [newLinks, setNewLinks] = useState(false);
  const refresh = (): void => void queries.invalidateQueries();
  return (
    <ActionDialog
      title={t('title')}
      action={t('action')}
      isReady={() => isStopped || reason.check()}
      run={() => replace(election.id, { reason: reason.text || undefined, stop, new_links: newLinks })}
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
          <Field {...reason.field} label={t('reason')} hint={t('reasonHint')} required />
          <CheckField label={t('stop')} hint={t('stopHint')} checked={stop} onChange={setStop} />
        </>
      )}
      <CheckField label={t('newLinks')} hint={t('newLinksHint')} checked={newLinks} onChange={setNewLinks} />
    </ActionDialog>
  );
}
