/** The short form for one forgotten voter. It asks only for what the election needs and the member list does not say. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { Election } from 'voting-sdk/api/types';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { decimalSign, formatDecimal } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Loaded } from '../../../ui/Loaded';
import { toast } from '../../../ui/toasts';
import { addToRoll, type Card, type Member, refreshMembers } from '../../members/service';
import { AdminProblem } from '../AdminProblem';
import { SelectField } from '../fields';
import { useDebounced } from '../useDebounced';
import { isWeighted } from '../useRollFacts';
import { isSame, lookupQuery, NO_GROUP, needsQuery, requestLateVoter } from './service';

interface ForgottenVoterProps {
  id: string;
  /** Leads to the form for a list. */
  onList: () => void;
  onLeave: () => void;
}

interface FormProps extends ForgottenVoterProps {
  election: Election;
  columns: [name: string, values: string[]][];
}

export function ForgottenVoter(props: ForgottenVoterProps): ReactNode {
  const query = useQuery(needsQuery(props.id));
  return (
    <Loaded query={query} blocks={1}>
      {(needs) => <Form {...props} {...needs} />}
    </Loaded>
  );
}

const valuesOf = (member: Member | undefined, name: string): string[] =>
  member?.groups.filter(({ column, value }) => isSame(column, name) && value !== '').map(({ value }) => value) ?? [];

function obstacleOf(card: Card | null | undefined): 'onRoll' | 'requested' | undefined {
  const part = card?.elections[0];
  if (part?.voter) return 'onRoll';
  return part?.missing?.request === undefined ? undefined : 'requested';
}

function Form({ id, election, columns, onList, onLeave }: FormProps): ReactNode {
  const t = useTranslations('admin.late');
  const words = useTranslations();
  const region = useRegion();
  const queries = useQueryClient();
  const [typed, setTyped] = useState('');
  const [name, setName] = useState('');
  const [votes, setVotes] = useState('');
  const [chosen, setChosen] = useState(new Map<string, string>());
  const [reason, setReason] = useState(t('usualReason'));
  const [isTried, setIsTried] = useState(false);
  const label = typed.trim();
  const settled = useDebounced(label);
  const lookup = useQuery({ ...lookupQuery(id, settled), enabled: settled !== '' });
  const card = settled === label ? lookup.data : undefined;
  const member = card?.member;
  const obstacle = obstacleOf(card);
  const scale = Scale.of(election);
  // Where everybody has a tenth of a vote, the roll does not look weighted, and one vote would be ten times too much.
  const hasWeights = isWeighted(election) || scale.decimals > 0;
  const units = scale.parse(hasWeights ? votes : '1', decimalSign(region));
  const openFor = (listed?: Member) => columns.filter(([column]) => valuesOf(listed, column).length === 0);

  /** Returns false if the form is incomplete. It looks the person up itself, because Enter may come before the pause in typing. */
  const ask = async (): Promise<boolean> => {
    const found = label === '' ? null : await queries.fetchQuery(lookupQuery(id, label));
    const listed = found?.member;
    const groups = openFor(listed).map(([column]) => ({ column, value: chosen.get(column) ?? '' }));
    if (obstacleOf(found) || [label, reason.trim(), ...groups.map(({ value }) => value)].includes('')) return false;
    if (listed && groups.length === 0) {
      await addToRoll(id, listed.label, reason.trim());
    } else if (listed) {
      const { number, email, weight, postal, language } = listed;
      await requestLateVoter(id, { number, email, name: listed.name, weight, postal, language }, groups, reason.trim());
    } else {
      if (!units || name.trim() === '') return false;
      const person = { [label.includes('@') ? 'email' : 'number']: label, name, weight: scale.text(units) };
      await requestLateVoter(id, person, groups, reason.trim());
    }
    return true;
  };
  const asking = useMutation({
    mutationFn: ask,
    onSuccess: (isAsked) => {
      if (!isAsked) return setIsTried(true);
      toast(t('askedSaid'));
      onLeave();
      void refreshMembers(queries);
    },
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!asking.isPending) asking.mutate();
  };
  const lacking = (text: string): string | undefined => (isTried && text.trim() === '' ? t('required') : undefined);
  const factsOf = (listed: Member): string[] => [
    listed.name || listed.label,
    ...(hasWeights || Number(listed.weight) !== 1 ? [t('weight', { weight: formatDecimal(listed.weight, region) })] : []),
    ...columns.flatMap(([column]) => valuesOf(listed, column).map((value) => `${column}: ${value}`)),
  ];
  return (
    <form className="card stack" onSubmit={submit}>
      <h2 className="h3">{t('ask')}</h2>
      <p>{t('hint')}</p>
      <Field
        label={t('label')}
        autoFocus
        autoComplete="off"
        autoCapitalize="none"
        value={typed}
        error={obstacle ? t(obstacle) : lacking(typed)}
        onChange={({ target }) => setTyped(target.value)}
      />
      {member ? (
        <p role="status">{t('listed', { facts: factsOf(member).join(' · ') })}</p>
      ) : (
        <Field
          label={t('name')}
          autoComplete="off"
          value={name}
          error={lacking(name)}
          onChange={({ target }) => setName(target.value)}
        />
      )}
      {!member && hasWeights && (
        <Field
          label={t('votes')}
          inputMode="decimal"
          value={votes}
          error={isTried && !units ? t('votesWrong', { decimals: scale.decimals }) : undefined}
          onChange={({ target }) => setVotes(target.value)}
        />
      )}
      {openFor(member).map(([column, values]) => (
        <SelectField
          key={column}
          label={column}
          hint={t('groupHint')}
          value={chosen.get(column) ?? ''}
          options={[
            { value: '', label: t('choose') },
            ...values.filter(Boolean).map((value) => ({ value, label: value })),
            { value: NO_GROUP, label: t('none') },
          ]}
          error={isTried && !chosen.get(column) ? t('chooseOne') : undefined}
          onChange={(value) => setChosen(new Map(chosen).set(column, value))}
        />
      ))}
      <Field
        label={t('reason')}
        hint={t('reasonHint')}
        maxLength={300}
        value={reason}
        error={lacking(reason)}
        onChange={({ target }) => setReason(target.value)}
      />
      {asking.error && <AdminProblem error={asking.error} />}
      <div className="row">
        <Button type="submit" variant="primary" busy={asking.isPending}>
          {t('send')}
        </Button>
        <Button variant="quiet" onClick={onList}>
          {t('several')}
        </Button>
        <Button variant="quiet" onClick={onLeave}>
          {words('common.cancel')}
        </Button>
      </div>
    </form>
  );
}
