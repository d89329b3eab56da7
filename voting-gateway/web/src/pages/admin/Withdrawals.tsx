/** Withdraws an option after publication. One organiser requests it, and a second one approves. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election, WithdrawalRequest } from 'voting-sdk/api/types';
import { currentContests } from 'voting-sdk/api/elections';
import { isAnswer } from 'voting-sdk/ballot/answers';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { ActionDialog } from './ActionDialog';
import { AdminProblem } from './AdminProblem';
import { SelectField } from './fields';
import { answerWithdrawal, requestWithdrawal, withdrawalsQuery } from './service';

/** Returns the options that can be withdrawn. An answer such as "Against" cannot. */
function candidatesOf(election: Election): { value: string; label: string }[] {
  const contests = currentContests(election);
  return contests.flatMap((contest, at) =>
    contest.options.flatMap(({ name }, option) =>
      contest.withdrawn.includes(option) || isAnswer(contest, option)
        ? []
        : [{ value: `${at}-${option}`, label: contests.length > 1 ? `${name} (${contest.title})` : name }],
    ),
  );
}

/** The requests that wait for an answer. */
export function WithdrawalRequests({ id }: { id: string }) {
  const { data } = useQuery(withdrawalsQuery(id));
  const waiting = data?.requests.filter(({ state }) => state === 'asked' || state === 'agreed') ?? [];
  return waiting.map((request) => <PendingRequest key={request.number} id={id} request={request} />);
}

/** The button for a new request. */
export function WithdrawButton({ election }: { election: Election }) {
  const t = useTranslations('admin.withdrawals');
  const [isAsking, setIsAsking] = useState(false);
  if (candidatesOf(election).length === 0) return null;
  return (
    <>
      <Button onClick={() => setIsAsking(true)}>{t('ask')}</Button>
      {isAsking && <RequestDialog election={election} onLeave={() => setIsAsking(false)} />}
    </>
  );
}

/** Returns a function that refetches the requests and the election. */
function useRefresh(id: string): () => void {
  const queries = useQueryClient();
  return () => {
    void queries.invalidateQueries({ queryKey: ['withdrawals', id] });
    void queries.invalidateQueries({ queryKey: ['election', id] });
  };
}

function PendingRequest({ id, request }: { id: string; request: WithdrawalRequest }) {
  const t = useTranslations('admin.withdrawals');
  const refresh = useRefresh(id);
  const [isAgreeing, setIsAgreeing] = useState(false);
  const declining = useMutation({
    mutationFn: () => answerWithdrawal(id, request.number, false),
    onSuccess: ({ name }) => toast(t('declined', { name })),
    onSettled: refresh,
  });
  const { name, reason, asked_by: who } = request;
  return (
    <Notice tone="warning" title={t('asked', { who, name })}>
      <p>{t('because', { reason })}</p>
      {!request.may_agree && <p>{t('second')}</p>}
      <div className="row">
        {request.may_agree && (
          <Button variant="primary" onClick={() => setIsAgreeing(true)}>
            {t('agree')}
          </Button>
        )}
        {request.state === 'asked' && (
          <Button busy={declining.isPending} onClick={() => declining.mutate()}>
            {t(request.may_agree ? 'decline' : 'takeBack')}
          </Button>
        )}
      </div>
      {declining.error && <AdminProblem error={declining.error} />}
      {isAgreeing && (
        <ActionDialog
          title={t('agreeTitle', { name })}
          action={t('leaveOut')}
          run={() => answerWithdrawal(id, request.number, true)}
          onDone={() => {
            setIsAgreeing(false);
            toast(t('done', { name }));
            refresh();
          }}
          onFailed={refresh}
          onLeave={() => setIsAgreeing(false)}
        >
          <p>{t('leadsTo')}</p>
          <p>{t('forGood')}</p>
        </ActionDialog>
      )}
    </Notice>
  );
}

function RequestDialog({ election, onLeave }: { election: Election; onLeave: () => void }) {
  const t = useTranslations('admin');
  const refresh = useRefresh(election.id);
  const reasonInput = useRef<HTMLInputElement>(null);
  const standing = candidatesOf(election);
  const [chosen, setChosen] = useState(standing[0]?.value ?? '');
  const [reason, setReason] = useState('');
  const [isMissing, setIsMissing] = useState(false);
  const [contest = 0, option = 0] = chosen.split('-').map(Number);
  return (
    <ActionDialog
      title={t('withdrawals.askTitle')}
      action={t('withdrawals.send')}
      run={() => requestWithdrawal(election.id, { contest, option, reason: reason.trim() })}
      isReady={() => {
        const isThere = reason.trim() !== '';
        setIsMissing(!isThere);
        if (!isThere) reasonInput.current?.focus();
        return isThere;
      }}
      onDone={() => {
        onLeave();
        toast(t('withdrawals.askedSaid'));
        refresh();
      }}
      onFailed={refresh}
      onLeave={onLeave}
    >
      <p>{t('withdrawals.leadsTo')}</p>
      <p>{t('withdrawals.hint')}</p>
      <SelectField label={t('withdrawals.who')} value={chosen} options={standing} onChange={setChosen} />
      <Field
        label={t('overview.reason')}
        hint={t('overview.reasonHint')}
        error={isMissing ? t('overview.reasonMissing') : undefined}
        inputRef={reasonInput}
        value={reason}
        maxLength={300}
        required
        onChange={(event) => setReason(event.target.value)}
      />
    </ActionDialog>
  );
}
