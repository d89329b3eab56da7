/** Withdraws an option, or somebody on a closed list, after publication. One organiser requests it, and a second one approves. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election, WithdrawalRequest } from 'voting-sdk/api/types';
import { currentContests } from 'voting-sdk/api/elections';
import { isPartyList } from 'voting-sdk/ballot/form';
import { isAnswer } from 'voting-sdk/ballot/isAnswer';
import { labelsOf, listOf, rulesOf } from 'voting-sdk/bylaws/cells';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { ActionDialog, useRequiredText } from './ActionDialog';
import { AdminProblem } from './AdminProblem';
import { SelectField } from './fields';
import { Risks } from './Risks';
import { listedNames, wordingOf } from './remedies/texts';
import { answerWithdrawal, requestWithdrawal, withdrawalsQuery } from './service';
import { isPending } from './UnansweredWithdrawals';

/** Returns whoever can be withdrawn. An answer such as "Against" cannot. People on closed lists are numbered on from the last list. */
function candidatesOf(election: Election): { value: string; label: string; isList: boolean }[] {
  const contests = currentContests(election);
  const wording = wordingOf(election);
  return contests.flatMap((contest, question) => {
    const rules = rulesOf(contest);
    const entry = (option: number, name: string, list: string | undefined) => {
      const where = [list, contests.length > 1 && contest.title].filter(Boolean).join(', ');
      const isList = isPartyList(contest.method) && option < contest.options.length;
      return { value: `${question}-${option}`, label: where ? `${name} (${where})` : name, isList };
    };
    const listOfOption = (name: string) => (isPartyList(contest.method) ? undefined : listOf(rules, labelsOf(rules, name)));
    const options = contest.options.flatMap(({ name }, option) =>
      contest.withdrawn.includes(option) || isAnswer(contest, option) ? [] : [entry(option, name, listOfOption(name))],
    );
    const people = listedNames(contest).flatMap((name, person) => {
      const option = contest.options.length + person;
      const hasLeft = contest.withdrawn_people?.some((gone) => gone.option === option);
      const list = listOf(rules, rules.candidates?.[person]);
      return hasLeft ? [] : [entry(option, wording({ place: 'person', question, person }) ?? name, list)];
    });
    return [...options, ...people];
  });
}

/** Returns the key of the text that says what a withdrawal leads to. */
const effectOf = ({ contests }: Election, contest: number, option: number): 'leadsTo' | 'leavesList' =>
  option < (contests[contest]?.options.length ?? 0) ? 'leadsTo' : 'leavesList';

/** The requests that wait for an answer. */
export function WithdrawalRequests({ election }: { election: Election }) {
  const { data } = useQuery(withdrawalsQuery(election.id));
  // An approval that was interrupted needs its button, even if the candidate is out already.
  const waiting = data?.requests.filter((request) => isPending(request, data.requests) || request.state === 'agreed') ?? [];
  return waiting.map((request) => <PendingRequest key={request.number} election={election} request={request} />);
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

function PendingRequest({ election, request }: { election: Election; request: WithdrawalRequest }) {
  const { id } = election;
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
      <Risks risks={request.risks} />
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
          <p>{t(effectOf(election, request.contest, request.option))}</p>
          <Risks risks={request.risks} />
          <p>{t('forGood')}</p>
        </ActionDialog>
      )}
    </Notice>
  );
}

function RequestDialog({ election, onLeave }: { election: Election; onLeave: () => void }) {
  const t = useTranslations('admin');
  const refresh = useRefresh(election.id);
  const standing = candidatesOf(election);
  const people = standing.filter(({ isList }) => !isList);
  const lists = standing.filter(({ isList }) => isList);
  const groups = [
    { label: t('withdrawals.people'), options: people },
    { label: t('withdrawals.lists'), options: lists },
  ].filter(({ options }) => options.length > 0);
  const menu = useId();
  const [chosen, setChosen] = useState('');
  const [wasSent, setWasSent] = useState(false);
  const reason = useRequiredText(t('overview.reasonMissing'));
  const [contest = 0, option = 0] = chosen.split('-').map(Number);
  return (
    <ActionDialog
      title={t('withdrawals.askTitle')}
      action={t('withdrawals.send')}
      run={() => requestWithdrawal(election.id, { contest, option, reason: reason.text })}
      isReady={() => {
        const isThere = reason.check();
        setWasSent(true);
        if (chosen === '') document.getElementById(menu)?.focus();
        return chosen !== '' && isThere;
      }}
      onDone={() => {
        onLeave();
        toast(t('withdrawals.askedSaid'));
        refresh();
      }}
      onFailed={refresh}
      onLeave={onLeave}
    >
      <p>{t('withdrawals.hint')}</p>
      <SelectField
        id={menu}
        label={t('withdrawals.who')}
        hint={chosen === '' ? undefined : t(`withdrawals.${effectOf(election, contest, option)}`)}
        error={wasSent && chosen === '' ? t('withdrawals.whoMissing') : undefined}
        value={chosen}
        options={[{ value: '', label: t('withdrawals.choose') }, ...(lists.length > 0 ? [] : people)]}
        more={lists.length > 0 ? groups : []}
        onChange={setChosen}
      />
      <Field {...reason.field} label={t('overview.reason')} hint={t('overview.reasonHint')} maxLength={300} required />
    </ActionDialog>
  );
}
