import { useMutation } from '@tanstack/react-query';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import type { Role } from 'voting-sdk/api/types';
import { realAddress } from '../../session/person';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field, FieldError } from '../../ui/Field';
import { AdminProblem } from '../admin/AdminProblem';
import { CheckOptions } from './CheckOptions';
import { addPerson, changePerson, newLink, type Person, type SetupLink } from './service';

/** The roles that can be granted here. A person's other roles are preserved. */
const OFFERED: readonly Role[] = ['organiser', 'admin', 'auditor', 'voter'];

interface PersonDialogProps {
  /** The person to edit; null to invite a new one. */
  person: Person | null;
  onDone: (link: SetupLink | null) => void;
  onRemove: (person: Person) => void;
  onResetFactors: (person: Person) => void;
  onLeave: () => void;
}

/** Invites a person, or edits their name and roles. */
export function PersonDialog({ person, onDone, onRemove, onResetFactors, onLeave }: PersonDialogProps) {
  const t = useTranslations('people');
  const common = useTranslations('common');
  const [email, setEmail] = useState(person?.email ?? '');
  const [name, setName] = useState(person?.name ?? '');
  const [roles, setRoles] = useState<readonly Role[]>(person?.roles ?? ['organiser']);
  const [isTried, setTried] = useState(false);
  const saving = useMutation({
    mutationFn: async () => {
      if (person === null) return addPerson(email.trim(), name.trim(), [...roles]);
      const isOther = roles.length !== person.roles.length || roles.some((role) => !person.roles.includes(role));
      await changePerson(person.id, { ...(name.trim() !== person.name && { name: name.trim() }), ...(isOther && { roles: [...roles] }) });
      return null;
    },
    onSuccess: onDone,
  });
  const linking = useMutation({ mutationFn: newLink, onSuccess: onDone });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setTried(true);
    if (roles.length > 0 && !saving.isPending) saving.mutate();
  };
  const offered = [...OFFERED, ...(person?.roles ?? []).filter((role) => !OFFERED.includes(role))];
  return (
    <Dialog open title={person ? t('changeOf', { name: person.name }) : t('invite')} onDismiss={onLeave}>
      <form className="stack" onSubmit={submit}>
        {person === null && (
          <Field label={t('email')} hint={t('emailHint')} type="email" autoComplete="off" required value={email} onChange={(event) => setEmail(event.target.value)} />
        )}
        <Field label={t('name')} autoComplete="off" required value={name} onChange={(event) => setName(event.target.value)} />
        <fieldset className="choice">
          <legend className="choice-legend">{t('rolesLegend')}</legend>
          <CheckOptions options={offered.map((value) => ({ value, name: t(`roles.${value}.name`), note: t(`roles.${value}.hint`) }))} chosen={roles} onChange={setRoles} />
          {isTried && roles.length === 0 && <FieldError id="no-role" text={t('noRole')} />}
        </fieldset>
        {(saving.error ?? linking.error) && <AdminProblem error={saving.error ?? linking.error} />}
        <div className="dialog-actions">
          <Button type="submit" variant="primary" busy={saving.isPending}>
            {t(saving.isPending ? 'working' : person ? 'save' : 'invite')}
          </Button>
          <Button onClick={onLeave}>{common('cancel')}</Button>
        </div>
      </form>
      {person && (
        <div className="dialog-actions">
          {realAddress(person.email) && (
            <Button busy={linking.isPending} onClick={() => linking.mutate(person.id)}>
              {t('newLink')}
            </Button>
          )}
          <Button onClick={() => onResetFactors(person)}>{t('factors.remove')}</Button>
          <Button onClick={() => onRemove(person)}>{t('remove')}</Button>
        </div>
      )}
    </Dialog>
  );
}
