/** Shows an election's organiser, and edits the helpers. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { realAddress } from '../../session/person';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { AdminProblem } from '../admin/AdminProblem';
import { SelectField } from '../admin/fields';
import { TitledSection } from '../admin/TitledSection';
import { HELPER_LISTS, type HelperList, helpersQuery, placeHelper, type Team } from './service';

interface HelpersProps {
  id: string;
  title?: string;
  /** The duties that there are. They are offered before all rights. */
  duties: readonly HelperList[];
}

export default function Helpers({ id, title, duties }: HelpersProps) {
  const t = useTranslations('people.helpers');
  const query = useQuery(helpersQuery(id));
  return (
    <TitledSection id="helpers" title={title ?? t('title')} className="card stack">
      <Loaded query={query} blocks={1}>
        {(team) => <Members id={id} team={team} duties={duties} />}
      </Loaded>
    </TitledSection>
  );
}

function Members({ id, team, duties }: HelpersProps & { team: Team }) {
  const { organiser } = team;
  const helpers = HELPER_LISTS.flatMap((list) => (team[list] ?? []).map((helper) => ({ ...helper, list })));
  const offered: HelperList[] = [...duties, 'helpers'];
  const [place, setPlace] = useState<HelperList>(duties[0] ?? 'helpers');
  const t = useTranslations('people');
  const queries = useQueryClient();
  const [email, change] = useState('');
  const setting = useMutation({
    mutationFn: (move: { email: string; to: HelperList | null }) => placeHelper(id, team, move.email, move.to),
    onSuccess: (changed) => {
      queries.setQueryData(helpersQuery(id).queryKey, changed);
      change('');
    },
    // Refetch, because someone else may have changed the team.
    onError: () => void queries.invalidateQueries({ queryKey: helpersQuery(id).queryKey }),
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!setting.isPending) setting.mutate({ email: email.trim(), to: place });
  };
  return (
    <>
      <p>{organiser ? t('helpers.organiser', { name: organiser.name }) : t('helpers.office')}</p>
      <ul className="stack-tight">
        {helpers.map((helper) => (
          <li key={helper.email}>
            {helper.name} <span className="muted small">{realAddress(helper.email)}</span>
            <div className="spread spread-centred">
              <span className="small">{t(`helpers.duties.${helper.list}.name`)}</span>
              <Button
                variant="quiet"
                aria-label={t('helpers.removeOf', { name: helper.name })}
                busy={setting.isPending}
                onClick={() => setting.mutate({ email: helper.email, to: null })}
              >
                {t('remove')}
              </Button>
            </div>
          </li>
        ))}
      </ul>
      <form className="stack-tight" onSubmit={submit}>
        <Field label={t('helpers.add')} hint={t('helpers.emailHint')} type="email" autoComplete="off" required value={email} onChange={(event) => change(event.target.value)} />
        {duties.length > 0 && (
          <SelectField label={t('helpers.duty')} hint={t(`helpers.duties.${place}.hint`)} value={place} options={offered.map((list) => ({ value: list, label: t(`helpers.duties.${list}.name`) }))} onChange={setPlace} />
        )}
        <Button type="submit" busy={setting.isPending}>
          {t('helpers.add')}
        </Button>
      </form>
      {duties.length === 0 && <p className="small muted">{t('helpers.duties.helpers.hint')}</p>}
      {setting.error && <AdminProblem error={setting.error} />}
    </>
  );
}
