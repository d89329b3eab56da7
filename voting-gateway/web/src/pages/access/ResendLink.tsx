import { useMutation } from '@tanstack/react-query';
import { type FormEvent, type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { expectSuccess, publicApi } from '../../api/http';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';

/** The refusals that are explained here, in place of their general texts. */
const REFUSALS = ['links_not_mailed', 'too_many_requests', 'wrong_phase', 'invalid_person', 'no_mail_server'] as const;

/** Returns the key of the text that says what has happened. */
async function request(id: string | undefined, email: string): Promise<'sent' | 'sentAll' | 'perhapsSent'> {
  if (id === undefined) {
    await expectSuccess(publicApi.POST('/auth/lost-code', { body: { email } }));
    return 'sentAll';
  }
  try {
    await expectSuccess(publicApi.POST('/elections/{id}/links/resend', { params: { path: { id } }, body: { email } }));
    return 'sent';
  } catch (error) {
    // A members-only election does not admit that it exists, whether it sends the link or cannot.
    if (problemFrom(error).code === 'unknown_election') return 'perhapsSent';
    throw error;
  }
}

/** Has an election's invitation sent again. */
export default function ResendLink(props: { electionId: string; email?: string }) {
  const t = useTranslations('access.resend');
  return (
    <div className="card stack">
      <h2 className="h3">{t('title')}</h2>
      <LinkRequest {...props} />
    </div>
  );
}

interface LinkRequestProps {
  /** Without it, the links of all current elections are sent. */
  electionId?: string;
  email?: string;
  /** Follows the gateway's answer. */
  children?: ReactNode;
}

/** Asks for an address to mail links to. The gateway does not say whether it is on a roll. */
export function LinkRequest({ electionId: id, email: known = '', children }: LinkRequestProps) {
  const t = useTranslations('access.resend');
  const [address, setAddress] = useState(known);
  const asking = useMutation({ mutationFn: (email: string) => request(id, email) });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!asking.isPending) asking.mutate(address.trim());
  };
  const refusal = asking.error && REFUSALS.find((code) => code === problemFrom(asking.error).code);
  return (
    <form className="stack" onSubmit={submit}>
      <Field
        label={t('email')}
        hint={t('hint')}
        type="email"
        autoComplete="email"
        required
        value={address}
        onChange={(event) => setAddress(event.target.value)}
      />
      <div>
        <Button type="submit" variant={id ? 'secondary' : 'primary'} className="stretch" busy={asking.isPending}>
          {t('submit')}
        </Button>
      </div>
      {asking.isSuccess && (
        <Notice tone={asking.data === 'perhapsSent' ? 'info' : 'success'} urgent>
          <p>{t(asking.data, { email: asking.variables })}</p>
          {children}
        </Notice>
      )}
      {refusal && (
        <Notice tone="warning" urgent>
          <p>{t(`refusals.${refusal}`)}</p>
          {refusal !== 'invalid_person' && children}
        </Notice>
      )}
      {asking.error && !refusal && <ProblemNotice error={asking.error} urgent />}
    </form>
  );
}
