/** Says why mail is paused, and whether bounces can be read. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';
import { AdminProblem } from '../admin/AdminProblem';
import { type MailPause, resume, statusQuery } from './service';

export function StatusNotices() {
  const t = useTranslations('mail.status');
  const { pause, quota, mailbox_error: mailboxError } = useQuery(statusQuery).data ?? {};
  return (
    <>
      {pause && <PauseNotice pause={pause} />}
      {mailboxError && (
        <Notice tone="warning" title={t('mailbox')}>
          <p lang="en">{mailboxError}</p>
        </Notice>
      )}
      {quota && <p className="small muted">{t('quota', { used: quota.used, limit: quota.per_day })}</p>}
    </>
  );
}

function PauseNotice({ pause: { trouble, reason, until } }: { pause: MailPause }) {
  const t = useTranslations('mail.status');
  const queries = useQueryClient();
  const resuming = useMutation({ mutationFn: resume, onSuccess: (status) => queries.setQueryData(statusQuery.queryKey, status) });
  const isOwnLimit = trouble === 'daily-limit';
  return (
    <Notice tone="warning" title={t('paused')}>
      <p>{t(`troubles.${trouble}`)}</p>
      {!isOwnLimit && (
        <p className="small" lang="en">
          {reason}
        </p>
      )}
      <p>
        {t('resumes')} <TimeText iso={until} />
      </p>
      {!isOwnLimit && (
        <Button busy={resuming.isPending} onClick={() => resuming.mutate()}>
          {t('resume')}
        </Button>
      )}
      {resuming.error && <AdminProblem error={resuming.error} />}
    </Notice>
  );
}
