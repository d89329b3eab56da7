/** The form for the organisation's name, logo, colour and contact. It needs the section `organisation`. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { type FormEvent, type ReactNode, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { TextArea } from '../admin/fields';
import { LogoInput } from './LogoInput';
import { appearanceQuery, type Profile, saveProfile } from './service';

/** What the colour picker starts from: the pages' own colour. */
const PLAIN_COLOUR = '#1f4e5f';
const COLOUR = /^#[0-9a-f]{6}$/i;

interface FormProps {
  /** What the field for the name starts with while no name is stored. */
  suggestedName?: string;
  onSaved?: () => void;
}

/** Adds what people leave out when they type a colour or a web address. */
function completed(draft: Profile): Profile {
  const link = (text: string): string => text.trim().replace(/^[\w-]+\.[^:]+$/, 'https://$&');
  const colour = draft.colour.trim().replace(/^[0-9a-f]{6}$/i, '#$&');
  return { ...draft, colour, privacy_url: link(draft.privacy_url), imprint_url: link(draft.imprint_url) };
}

export default function OrganisationForm(props: FormProps): ReactNode {
  return <Loaded query={useQuery(appearanceQuery)}>{({ profile }) => <Form stored={profile} {...props} />}</Loaded>;
}

function Form({ stored, suggestedName = '', onSaved }: FormProps & { stored: Profile }): ReactNode {
  const t = useTranslations('organisation');
  const id = useId();
  const [draft, setDraft] = useState({ ...stored, name: stored.name || suggestedName });
  const saving = useMutation({
    mutationFn: saveProfile,
    onSuccess: (saved) => {
      setDraft(saved);
      toast(t('saved'));
      onSaved?.();
    },
    onError: (error) => document.getElementById(id + problemFrom(error).field)?.focus(),
  });
  const invalid = saving.error && problemFrom(saving.error).field;
  const set = (name: keyof Profile, value: string): void => setDraft((before) => ({ ...before, [name]: value }));
  const described = (name: keyof Profile) => ({
    id: id + name,
    label: t(`fields.${name}.label`),
    error: invalid === name ? t(`fields.${name}.invalid`) : undefined,
    value: draft[name],
  });
  const input = (name: keyof Profile) => ({
    ...described(name),
    onChange: ({ target }: { target: HTMLInputElement }) => set(name, target.value),
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!saving.isPending) saving.mutate(completed(draft));
  };
  return (
    <form className="stack-wide" noValidate onSubmit={submit}>
      <div className="stack">
        <Field {...input('name')} autoComplete="organization" />
        <LogoInput />
        <div className="stack-tight">
          <Field {...input('colour')} hint={t('fields.colour.hint')} mono spellCheck={false} />
          <label className="row">
            <input
              className="select"
              type="color"
              value={COLOUR.test(draft.colour) ? draft.colour : PLAIN_COLOUR}
              onChange={({ target }) => set('colour', target.value)}
            />
            {t('fields.colour.pick')}
          </label>
        </div>
      </div>
      <div className="stack">
        <h2 className="h3">{t('contact')}</h2>
        <Field {...input('contact')} hint={t('fields.contact.hint')} />
        <Field {...input('email')} inputMode="email" autoCapitalize="none" spellCheck={false} />
        <Field {...input('phone')} type="tel" />
        <div className="field">
          <TextArea
            {...described('address')}
            hint={t('fields.address.hint')}
            rows={3}
            onChange={(value) => set('address', value)}
          />
        </div>
        <Field {...input('country')} hint={t('fields.country.hint')} autoCapitalize="characters" autoComplete="country" />
      </div>
      <div className="stack">
        <h2 className="h3">{t('links')}</h2>
        <Field {...input('privacy_url')} type="url" />
        <Field {...input('imprint_url')} type="url" />
      </div>
      {saving.error && !invalid && <AdminProblem error={saving.error} />}
      <div className="row form-foot">
        <Button type="submit" variant="primary" large busy={saving.isPending}>
          {t('save')}
        </Button>
      </div>
    </form>
  );
}
