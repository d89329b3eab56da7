/** Shows an election's organiser, and edits the helpers. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { realAddress } from '../../session/person';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { AdminProblem } from '../admin/AdminProblem';
import { helpersQuery, setHelpers, type Team } from './service';

export default function Helpers({ id, title }: { id: string; title?: string }) {
  const t = useTranslations('people.helpers');
  const query = useQuery(helpersQuery(id));
  return (
    <section className="card stack" aria-labelledby="helpers">
      <h2 id="helpers" className="h3">
        {title ?? t('title')}
      </h2>
      <Loaded query={query} blocks={1}>
        {(team) => <Members id={id} team={team} />}
      </Loaded>
    </section>
  );
}

function Members({ id, team }: { id: string; team: Team }) {
  const { organiser, helpers } = team;
  const t = useTranslations('people');
  const queries = useQueryClient();
  const [email, change] = useState('');
  const setting = useMutation({
    mutationFn: (emails: string[]) => setHelpers(id, team, emails),
    onSuccess: (changed) => {
      queries.setQueryData(helpersQuery(id).queryKey, changed);
      change('');
    },
    // Refetch, because someone else may have changed the team.
    onError: () => void queries.invalidateQueries({ queryKey: helpersQuery(id).queryKey }),
  });
  const emails = helpers.map((helper) => helper.email);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!setting.isPending) setting.mutate([...emails, email.trim()]);
  };
  return (
    <>
      <p>{organiser ? t('helpers.organiser', { name: organiser.name }) : t('helpers.office')}</p>
      <ul className="stack-tight">
        {helpers.map((helper) => (
          <li key={helper.email} className="row">
            <span>
              {helper.name} <span className="muted small">{realAddress(helper.email)}</span>
            </span>
            <Button
              variant="quiet"
              aria-label={t('helpers.removeOf', { name: helper.name })}
              busy={setting.isPending}
              onClick={() => setting.mutate(emails.filter((other) => other !== helper.email))}
            >
              {t('remove')}
            </Button>
          </li>
        ))}
      </ul>
      <form className="stack-tight" onSubmit={submit}>
        <Field label={t('helpers.add')} hint={t('helpers.emailHint')} type="email" autoComplete="off" required value={email} onChange={(event) => change(event.target.value)} />
        <Button type="submit" busy={setting.isPending}>
          {t('helpers.add')}
        </Button>
      </form>
      <p className="small muted">{t('helpers.lead')}</p>
      {setting.error && <AdminProblem error={setting.error} />}
    </>
  );
}
