/** Adds a member to the list, changes their entry, or removes them. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, type ReactElement, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { Scale } from 'voting-sdk/api/scale';
import { LOCALES } from '../../preferences';
import { type GroupColumn, memberSummaryQuery } from '../../services/members';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { decimalSign } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { SelectField, TextArea } from '../admin/fields';
import { cellsOf, GroupFields, groupsOf } from './GroupFields';
import { addMember, changeMember, type Member, refreshMembers, removeMember } from './service';

/** Two fields side by side, where there is room. */
const PAIRS = {
  display: 'grid',
  gridTemplateColumns: 'repeat(auto-fit, minmax(min(13rem, 100%), 1fr))',
  gap: 'var(--s12) var(--s16)',
} as const;
const FIELDS = ['number', 'name', 'email', 'postal', 'weight'] as const;
type FieldName = (typeof FIELDS)[number];

interface MemberDialogProps {
  /** Without one, a member is added. */
  member?: Member;
  /** Gets the member's label, or undefined if they were removed. */
  onSaved: (label: string | undefined) => void;
  onLeave: () => void;
}

export function MemberDialog({ member, onSaved, onLeave }: MemberDialogProps): ReactElement {
  const t = useTranslations('members.form');
  const summary = useQuery(memberSummaryQuery);
  const [open, setOpen] = useState(true);
  const [isRemoving, setIsRemoving] = useState(false);
  const name = member?.name || member?.label || '';
  const leave = (): void => {
    // Closing it first gives the focus back to the button that opened it.
    setOpen(false);
    setTimeout(onLeave);
  };
  return (
    <Dialog open={open} title={member ? t(isRemoving ? 'removeTitle' : 'editTitle', { name }) : t('add')} onDismiss={leave}>
      {member && isRemoving ? (
        <Removal member={member} onRemoved={() => onSaved(undefined)} onLeave={() => setIsRemoving(false)} />
      ) : (
        <Loaded query={summary} blocks={1}>
          {({ columns }) => (
            <Form member={member} columns={columns} onSaved={onSaved} onRemove={() => setIsRemoving(true)} onLeave={leave} />
          )}
        </Loaded>
      )}
    </Dialog>
  );
}

function Form({
  member,
  columns,
  onSaved,
  onRemove,
  onLeave,
}: MemberDialogProps & { columns: GroupColumn[]; onRemove: () => void }): ReactElement {
  const t = useTranslations('members.form');
  const words = useTranslations();
  const queries = useQueryClient();
  const mark = decimalSign(useRegion());
  const { number = '', name = '', email = '', postal = '', weight = '1', language = '', groups = [] } = member ?? {};
  const [first] = useState({ facts: { number, name, email, postal, language, weight }, cells: cellsOf(columns, groups) });
  const [facts, setFacts] = useState({ ...first.facts, weight: weight.replace('.', mark) });
  const [cells, setCells] = useState(first.cells);
  const [isTried, setIsTried] = useState(false);
  const label = facts.number.trim() || facts.email.trim();
  const scale = Scale.fitting(facts.weight);
  const units = scale.parse(facts.weight, mark);
  const saving = useMutation({
    mutationFn: (exact: string) => {
      const typed = { ...facts, weight: exact };
      if (!member) return addMember(label, { ...typed, groups: groupsOf(cells) });
      // Only what was changed here is applied, so that a second attempt keeps what somebody else has changed meanwhile.
      const changed = Object.entries(typed).filter(([field, value]) => value !== first.facts[field as keyof typeof typed]);
      return changeMember(member, {
        ...Object.fromEntries(changed),
        ...(cells === first.cells ? {} : { groups: groupsOf(cells) }),
      });
    },
    onSuccess: (saved) => {
      toast(t(saved.is_new ? 'added' : saved.outdated_rolls.length > 0 ? 'savedBefore' : 'saved'));
      onSaved(saved.member.label);
    },
    onSettled: () => void refreshMembers(queries),
  });
  // A label without a letter or a digit could not even be sent, because it is part of the address.
  const isNamed = /[\p{L}\p{N}]/u.test(label);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setIsTried(true);
    if (isNamed && units && !saving.isPending) saving.mutate(scale.text(units));
  };
  const problem = saving.error && problemFrom(saving.error);
  const refused = problem?.code === 'invalid_member' ? FIELDS.find((field) => field === problem.field) : undefined;
  const taken = problem?.code === 'member_exists' ? (facts.number.trim() ? 'number' : 'email') : undefined;
  const errorOf = (field: FieldName): string | undefined => {
    if (isTried && field === 'number' && !isNamed) return t('errors.nobody');
    if (field === taken) return t('errors.taken');
    return field === refused || (isTried && field === 'weight' && !units) ? t(`errors.${field}`) : undefined;
  };
  const input = (field: Exclude<FieldName, 'postal'>) => ({
    label: words(`admin.voters.fields.${field}`),
    value: facts[field],
    error: errorOf(field),
    autoComplete: 'off',
    onChange: ({ target }: { target: { value: string } }) => setFacts({ ...facts, [field]: target.value }),
  });
  return (
    <form className="stack" onSubmit={submit}>
      <div style={PAIRS}>
        <Field {...input('name')} />
        <Field {...input('number')} autoCapitalize="none" />
      </div>
      <Field {...input('email')} inputMode="email" autoCapitalize="none" />
      <TextArea
        label={words('admin.voters.fields.postal')}
        rows={2}
        value={facts.postal}
        error={errorOf('postal')}
        onChange={(typed) => setFacts({ ...facts, postal: typed })}
      />
      <div style={PAIRS}>
        <Field {...input('weight')} inputMode="decimal" />
        <LanguageField value={facts.language} onChange={(chosen) => setFacts({ ...facts, language: chosen })} />
        <GroupFields columns={columns} cells={cells} onChange={setCells} />
      </div>
      <p className="small muted">
        {cells.length > 0 && `${t('severalGroups')} `}
        {!cells.some(({ isNew }) => isNew) && (
          <button type="button" className="link-button" onClick={() => setCells([...cells, { column: '', text: '', isNew: true }])}>
            {t('newColumn')}
          </button>
        )}
      </p>
      <p className="small muted">{t('nextImport')}</p>
      {saving.error && !refused && !taken && <AdminProblem error={saving.error} />}
      <div className="dialog-actions">
        <Button type="submit" variant="primary" busy={saving.isPending}>
          {t(member ? 'save' : 'create')}
        </Button>
        <Button onClick={onLeave}>{words('common.cancel')}</Button>
        {member && (
          <Button variant="quiet" className="danger-text" onClick={onRemove}>
            {t('remove')}
          </Button>
        )}
      </div>
    </form>
  );
}

function LanguageField({ value, onChange }: { value: string; onChange: (language: string) => void }): ReactElement {
  const t = useTranslations();
  const locale = useLocale();
  const [own] = useState(value);
  const names = Intl.DisplayNames && new Intl.DisplayNames(locale, { type: 'language' });
  const offered = [...new Set([...LOCALES, own])].filter(Boolean).map((code) => ({ value: code, label: names?.of(code) ?? code }));
  return (
    <SelectField
      label={t('admin.voters.fields.language')}
      value={value}
      options={[{ value: '', label: t('members.form.noLanguage') }, ...offered]}
      onChange={onChange}
    />
  );
}

function Removal({ member, onRemoved, onLeave }: { member: Member; onRemoved: () => void; onLeave: () => void }): ReactElement {
  const t = useTranslations('members.form');
  const queries = useQueryClient();
  const removing = useMutation({
    mutationFn: () => removeMember(member),
    onSuccess: () => {
      toast(t('removed'));
      onRemoved();
    },
    onSettled: () => void queries.invalidateQueries({ queryKey: memberSummaryQuery.queryKey }),
  });
  return (
    <>
      <p>{t('removeBody')}</p>
      {removing.error && <AdminProblem error={removing.error} />}
      <div className="dialog-actions">
        <Button variant="primary" busy={removing.isPending} onClick={() => removing.mutate()}>
          {t('remove')}
        </Button>
        <Button autoFocus onClick={onLeave}>
          {t('keep')}
        </Button>
      </div>
    </>
  );
}
