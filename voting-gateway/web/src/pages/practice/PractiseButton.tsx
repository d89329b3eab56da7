import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { BASE } from '../../basePath';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { AdminProblem } from '../admin/AdminProblem';
import { removeLeftovers } from './leftovers';
import { IS_PRACTICE, PRACTICE_PAGE } from './place';
import { startPractice } from './service';

/** Starts a practice of an election or a meeting, and goes there. */
export function PractiseButton({ id }: { id: string }): ReactNode {
  const t = useTranslations();
  const locale = useLocale();
  const starting = useMutation({
    mutationFn: () => startPractice(id, locale),
    onSuccess: async (practice) => {
      await removeLeftovers();
      // Its own link has the public address, which this browser may not be using.
      location.assign(`${BASE}/practice/${practice.id}${PRACTICE_PAGE}#${practice.key}`);
    },
  });
  if (IS_PRACTICE) return null;
  return (
    <>
      <Button busy={starting.isPending} onClick={() => starting.mutate()}>
        {t(starting.isPending ? 'desk.practice.starting' : 'desk.practice.start')}
      </Button>
      {starting.error && (
        <Dialog
          open
          title={t('desk.practice.notStarted')}
          onDismiss={starting.reset}
          actions={<Button onClick={starting.reset}>{t('common.close')}</Button>}
        >
          <AdminProblem error={starting.error} />
        </Dialog>
      )}
    </>
  );
}
