import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { toast } from '../../../ui/toasts';
import { ActionDialog } from '../ActionDialog';
import { AdminProblem } from '../AdminProblem';
import { Risks } from '../Risks';
import { answerStrike, openStrikesQuery, type StrikeRequest } from './service';

export default function StrikeRequests({ id }: { id: string }): ReactNode {
  const { data } = useQuery(openStrikesQuery(id));
  return data?.map((request) => <Request key={request.number} id={id} request={request} />);
}

/** Names may repeat on a roll, so the label comes too. */
const namesOf = (voters: StrikeRequest['voters']): string =>
  voters.map(({ name, label }) => (name ? `${name} (${label})` : label)).join(', ');

/** It names everyone, because whoever approves must know whom they strike. */
function Request({ id, request }: { id: string; request: StrikeRequest }): ReactNode {
  const t = useTranslations('decisions.strike');
  const queries = useQueryClient();
  const refresh = (): void => void queries.invalidateQueries();
  const [isAgreeing, setIsAgreeing] = useState(false);
  const { number, state, voters, reason, asked_by: who, may_agree: mayAgree, too_few: tooFew, risks } = request;
  const declining = useMutation({
    mutationFn: () => answerStrike(id, number, false),
    onSuccess: () => toast(t('declined')),
    onSettled: refresh,
  });
  const count = voters.length;
  const unreached = voters.filter(({ by_mail: byMail }) => !byMail);
  // An older gateway knows only this risk.
  const warning = !risks && tooFew && t('tooFew', { ballots: tooFew.ballots, needed: tooFew.needed });
  return (
    <Notice tone="warning" title={t('asked', { who, count })}>
      <p>{namesOf(voters)}</p>
      <p>{t('because', { reason })}</p>
      {warning && <p>{warning}</p>}
      <Risks risks={risks} />
      {state === 'agreed' && <p>{t('interrupted')}</p>}
      {!mayAgree && <p>{t('second')}</p>}
      <div className="row">
        {mayAgree && (
          <Button variant="primary" onClick={() => setIsAgreeing(true)}>
            {t('agree')}
          </Button>
        )}
        {state === 'asked' && (
          <Button busy={declining.isPending} onClick={() => declining.mutate()}>
            {t(mayAgree ? 'decline' : 'takeBack')}
          </Button>
        )}
      </div>
      {declining.error && <AdminProblem error={declining.error} />}
      {isAgreeing && (
        <ActionDialog
          title={t('title', { count })}
          action={t('confirm')}
          run={() => answerStrike(id, number, true)}
          onDone={() => {
            setIsAgreeing(false);
            toast(t('done', { count }));
            refresh();
          }}
          onFailed={refresh}
          onLeave={() => setIsAgreeing(false)}
        >
          <p>
            {t('leadsTo')} {t('forGood')}
          </p>
          {warning && <Notice tone="danger">{warning}</Notice>}
          <Risks risks={risks} />
          {unreached.length < count && <p>{t('mailed')}</p>}
          {unreached.length > 0 && <p>{t('notMailed', { names: namesOf(unreached) })}</p>}
        </ActionDialog>
      )}
    </Notice>
  );
}
