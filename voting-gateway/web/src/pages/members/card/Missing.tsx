import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { toast } from '../../../ui/toasts';
import { AdminProblem } from '../../admin/AdminProblem';
import { Risks } from '../../admin/Risks';
import { lateRequestsQuery } from '../../admin/service';
import { addToRoll, type CardElection, refreshMembers } from '../service';

interface MissingProps {
  election: CardElection;
  missing: NonNullable<CardElection['missing']>;
  /** Their label in the member list. */
  member: string;
  isMain: boolean;
}

/** Adds a member to a roll that lacks them. */
export function Missing({ election: { id }, missing, member, isMain }: MissingProps): ReactElement {
  const t = useTranslations('members.card.missing');
  const words = useTranslations();
  const queries = useQueryClient();
  /** Undefined until the organiser is asked for one. */
  const [reason, setReason] = useState<string>();
  const adding = useMutation({
    mutationFn: () => addToRoll(id, member, reason),
    onSuccess: ({ voter }) => toast(voter ? t('added') : words('admin.late.askedSaid')),
    onSettled: () => refreshMembers(queries),
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!adding.isPending) adding.mutate();
  };
  if (missing.request !== undefined) {
    return (
      <>
        <p>
          {t('waiting', { who: missing.asked_by ?? '' })} <Link href={`/app/admin/${id}/voters`}>{t('request')}</Link>
        </p>
        <RisksOfRequest id={id} number={missing.request} />
      </>
    );
  }
  if (!missing.can_be_added) return <p>{t('closed')}</p>;
  return (
    <>
      <p>{t('not')}</p>
      {reason === undefined ? (
        <div>
          <Button
            variant={isMain ? 'primary' : 'secondary'}
            busy={adding.isPending}
            onClick={() => (missing.needs_approval ? setReason(t('usualReason')) : adding.mutate())}
          >
            {t('add')}
          </Button>
        </div>
      ) : (
        <form className="stack" onSubmit={submit}>
          <Field
            label={words('admin.late.reason')}
            hint={words('admin.late.reasonHint')}
            autoFocus
            required
            maxLength={300}
            value={reason}
            onChange={({ target }) => setReason(target.value)}
          />
          <p>{t('approval')}</p>
          <div className="row">
            <Button type="submit" variant="primary" busy={adding.isPending}>
              {words('admin.late.send')}
            </Button>
            <Button variant="quiet" onClick={() => setReason(undefined)}>
              {words('common.cancel')}
            </Button>
          </div>
        </form>
      )}
      {adding.error && <AdminProblem error={adding.error} />}
    </>
  );
}

function RisksOfRequest({ id, number }: { id: string; number: number }): ReactElement {
  const { data, error } = useQuery({ ...lateRequestsQuery(id), staleTime: 0 });
  if (error) return <AdminProblem error={error} />;
  return <Risks risks={data?.requests.find((request) => request.number === number)?.risks} />;
}
