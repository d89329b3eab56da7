/** Publishes a draft, opens voting and sends the invitations, after one confirmation. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { useLocation } from 'wouter';
import { Button } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { BothZones } from '../../../ui/TimeText';
import { toast } from '../../../ui/toasts';
import { mailingsQuery, send } from '../../mail/service';
import { utcOf } from '../moment';
import { openVoting, type Reach, reachQuery } from '../service';
import type { DraftState } from '../useDraft';
import { CancelsEarlier } from './CancelsEarlier';

/** Returns how a draft's voters are reached, if any of them can be mailed. It is undefined while that is unknown. */
export function useInvitable(id: string | null): Reach | null | undefined {
  // Never from the cache: the roll has probably just changed.
  const fresh = { enabled: id !== null, gcTime: 0, staleTime: 0 };
  const reach = useQuery({ ...reachQuery(id ?? ''), ...fresh });
  const mails = useQuery({ ...mailingsQuery(id ?? ''), ...fresh });
  if (reach.isLoading || mails.isLoading) return undefined;
  return mails.data?.can_send && reach.data?.by_mail ? reach.data : null;
}

/** How far it got. What is left after publishing is on the election's checklist. */
type Outcome = 'unpublished' | 'notOpened' | 'notSent' | 'sent';

interface PublishAndInviteProps {
  id: string;
  state: DraftState;
  reach: Reach;
  isReady: boolean;
}

export function PublishAndInvite({ id, state, reach, isReady }: PublishAndInviteProps): ReactElement {
  const t = useTranslations('start.invite');
  const check = useTranslations('admin.check');
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  const [isAsking, setIsAsking] = useState(false);
  const { draft } = state;
  const { by_mail: count, by_letter: letters, own_key: others } = reach;
  const opens = hasFixedDates(draft) ? utcOf(draft.opens, draft.zone) : null;
  const inviting = useMutation({
    mutationFn: async (): Promise<Outcome> => {
      const { language } = (await queries.ensureQueryData(mailingsQuery(id))).settings;
      if (!(await state.publish())) return 'unpublished';
      if (!hasFixedDates(draft) && !(await succeeds(openVoting(id)))) return 'notOpened';
      return (await succeeds(send(id, { kind: 'invitation', language, words: [] }))) ? 'sent' : 'notSent';
    },
    onSuccess: (outcome) => {
      if (outcome === 'unpublished') return;
      void queries.invalidateQueries();
      toast(t(outcome, { count }));
      navigate(`/app/admin/${id}`);
    },
    onSettled: () => setIsAsking(false),
  });
  const leave = inviting.isPending ? undefined : () => setIsAsking(false);
  const answers = (
    <>
      <Button variant="primary" busy={inviting.isPending} onClick={() => inviting.mutate()}>
        {t('send', { count })}
      </Button>
      <Button busy={inviting.isPending} onClick={leave}>
        {check('goBack')}
      </Button>
    </>
  );
  return (
    <>
      <Button variant="primary" large aria-disabled={!isReady} onClick={() => setIsAsking(true)}>
        {t('ask')}
      </Button>
      <Dialog open={isAsking} title={t('title')} onDismiss={leave} actions={answers}>
        <CancelsEarlier state={state} />
        <p>
          {opens && Date.parse(opens) > Date.now()
            ? t.rich('opensLater', { time: () => <BothZones iso={opens} /> })
            : t('opensNow')}
        </p>
        <p>
          {t('mails', { count })} {letters > 0 && t('letters', { count: letters })}
        </p>
        <p>{check('dialogBody', { count: count + letters + others })}</p>
        <p>{check(`dialogSecrecy.${draft.secrecy}`, { name: state.partner ?? '' })}</p>
      </Dialog>
    </>
  );
}

const succeeds = (request: Promise<unknown>): Promise<boolean> =>
  request.then(
    () => true,
    () => false,
  );
