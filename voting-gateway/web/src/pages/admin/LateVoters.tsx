/** Adds voters after publication. One organiser requests it, and a second one approves. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { LateRequest } from 'voting-sdk/api/types';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { formatDecimal, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { AdminProblem } from './AdminProblem';
import { ForgottenVoter } from './late/ForgottenVoter';
import { ListEntry } from './list/ListEntry';
import { uploadOf } from './list/upload';
import { useListPreview } from './list/useListPreview';
import { Risks } from './Risks';
import { RollChanges } from './RollChanges';
import { answerLateRequest, lateRequestsQuery, previewVoters, requestLateVoters } from './service';
import { hasContent, NO_LIST } from './voterList';

/** The requests that wait for an answer. */
export function LateRequests({ id }: { id: string }) {
  const { data } = useQuery(lateRequestsQuery(id));
  const waiting = data?.requests.filter(({ state }) => state === 'asked' || state === 'agreed') ?? [];
  return waiting.map((request) => <PendingRequest key={request.number} id={id} request={request} />);
}

/** The forms for a new request: for one person, or for a list. */
export function LateVoters({ id }: { id: string }) {
  const t = useTranslations('admin.late');
  const [form, setForm] = useState<'one' | 'list'>();
  const [wasLeft, setLeft] = useState(false);
  const leave = (): void => {
    setForm(undefined);
    setLeft(true);
  };
  if (form === 'one') return <ForgottenVoter id={id} onList={() => setForm('list')} onLeave={leave} />;
  if (form === 'list') return <ListForm id={id} onLeave={leave} />;
  return (
    <div>
      {/* The form that had the focus is gone. */}
      <Button autoFocus={wasLeft} onClick={() => setForm('one')}>
        {t('ask')}
      </Button>
    </div>
  );
}

function PendingRequest({ id, request }: { id: string; request: LateRequest }) {
  const t = useTranslations('admin.late');
  const region = useRegion();
  const queries = useQueryClient();
  const answering = useMutation({
    mutationFn: (agrees: boolean) => answerLateRequest(id, request.number, agrees),
    onSuccess: ({ state, voters }) => toast(state === 'added' ? t('added', { count: voters.length }) : t('declined')),
    onSettled: () => {
      void queries.invalidateQueries({ queryKey: ['voters', id] });
      void queries.invalidateQueries({ queryKey: ['elections'] });
    },
  });
  const groupsOf = (voter: string): string | undefined => {
    const groups = request.groups?.find(({ label }) => label === voter)?.groups;
    if (groups === undefined) return undefined;
    const words = groups.length > 0 ? t('groups', { groups: formatList(groups, region) }) : t('noGroup');
    return ` · ${words}`;
  };
  return (
    <Notice tone="warning" title={t('asked', { who: request.asked_by, count: request.voters.length })}>
      <ul>
        {request.voters.map(({ label, name, weight, decimals }) => (
          <li key={label}>
            {name && `${name} · `}
            {label.includes('@') ? label : t('number', { label })}
            {` · ${t('weight', { weight: formatDecimal(new Scale(decimals).text(weight), region) })}`}
            {groupsOf(label)}
          </li>
        ))}
      </ul>
      <p>{t('because', { reason: request.reason })}</p>
      <Risks risks={request.risks} />
      {!request.may_agree && <p>{t('second')}</p>}
      <div className="row">
        {request.may_agree && (
          <Button variant="primary" busy={answering.isPending} onClick={() => answering.mutate(true)}>
            {t('agree')}
          </Button>
        )}
        {request.state === 'asked' && (
          <Button busy={answering.isPending} onClick={() => answering.mutate(false)}>
            {t(request.may_agree ? 'decline' : 'takeBack')}
          </Button>
        )}
      </div>
      {answering.error && <AdminProblem error={answering.error} />}
    </Notice>
  );
}

function ListForm({ id, onLeave }: { id: string; onLeave: () => void }) {
  const t = useTranslations('admin');
  const queries = useQueryClient();
  const [list, setList] = useState(NO_LIST);
  const [reason, setReason] = useState('');
  const previewState = useListPreview({
    queryKey: ['voters', id],
    list,
    onList: setList,
    preview: (upload) => previewVoters(id, upload),
  });
  const asking = useMutation({
    mutationFn: async () => requestLateVoters(id, await uploadOf(list), reason.trim()),
    onSuccess: () => {
      toast(t('late.askedSaid'));
      onLeave();
    },
    onSettled: () => void queries.invalidateQueries({ queryKey: ['voters', id] }),
  });
  const canAsk =
    previewState.isGood && previewState.preview !== undefined && previewState.preview.added > 0 && reason.trim() !== '';
  return (
    <div className="card stack">
      <p>{t('late.hint')}</p>
      <ListEntry
        list={list}
        onList={(changed) => {
          asking.reset();
          setList(changed);
        }}
        previewState={previewState}
        summary={(review) => <RollChanges review={review} />}
        error={asking.error}
        onRetry={() => asking.mutate()}
      />
      <Field
        label={t('late.reason')}
        hint={t('late.reasonHint')}
        value={reason}
        maxLength={300}
        onChange={(event) => setReason(event.target.value)}
      />
      <div className="row">
        <Button variant="primary" busy={asking.isPending} aria-disabled={!canAsk} onClick={() => asking.mutate()}>
          {t('late.send')}
        </Button>
        <Button variant="quiet" onClick={onLeave}>
          {t(hasContent(list) ? 'voters.discard' : 'voters.leave')}
        </Button>
      </div>
    </div>
  );
}
