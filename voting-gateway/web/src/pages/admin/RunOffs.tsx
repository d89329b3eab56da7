/** Offers a run-off for each question that has left seats unfilled. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { partnerOf } from 'voting-sdk/api/partner';
import type { Election } from 'voting-sdk/api/types';
import { Link, useLocation } from 'wouter';
import { Button } from '../../ui/Button';
import { toast } from '../../ui/toasts';
import { hasTrustees } from '../sealed/sealing';
import { AdminProblem } from './AdminProblem';
import { ChoiceField } from './fields';
import { advance, draftRunOff, type NewRunOff, type RunOffOffer, runOffsQuery } from './runOffService';

export function RunOffs({ election }: { election: Election }) {
  const { data } = useQuery(runOffsQuery(election));
  return data?.contests.map((offer) => <RunOff key={`${election.id} ${offer.contest}`} election={election} offer={offer} />);
}

function RunOff({ election, offer }: { election: Election; offer: RunOffOffer }) {
  const { contest, seats, choices, run_off: existing, barred = [] } = offer;
  const t = useTranslations('admin.statutes.runOff');
  const heading = useId();
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  const [keep, setKeep] = useState<NewRunOff['keep']>('all');
  // Dates bind the authorities once they are published, so the organiser must see them first.
  const isDated = hasFixedDates(election);
  const starting = useMutation({
    mutationFn: async (goal: 'draft' | 'open') => {
      const runOff = await draftRunOff(election.id, { contest, keep });
      return goal === 'open' ? advance(runOff) : runOff;
    },
    onSuccess: ({ id, phase }) => {
      void queries.invalidateQueries();
      if (phase === 'open') toast(t('opened'));
      navigate(phase === 'draft' ? `/app/admin/${id}/edit?step=check` : `/app/admin/${id}`);
    },
  });
  const name = partnerOf(election.sealing)?.name;
  const busy = starting.isPending;
  const title = t('title', { question: election.contests[contest]?.title ?? '' });
  // After an error, the buttons stay, so that the organiser can try again.
  if (existing && starting.isIdle) {
    return (
      <p>
        <Link href={`/app/admin/${existing}`}>{title}</Link>
      </p>
    );
  }
  return (
    <section className="card stack" aria-labelledby={heading}>
      <h2 id={heading} className="h3 check-words">
        {title}
      </h2>
      <p>{t('why', { seats })}</p>
      {barred.map(({ name: candidate, reason }) => (
        <p key={candidate}>{t(`barred.${reason}`, { name: candidate })}</p>
      ))}
      <ChoiceField
        legend={t('who')}
        value={keep}
        choices={choices.map(({ keep: value, options }) => ({
          value,
          name: t(`keep.${value}`, { seats }),
          hint: options.join(', '),
        }))}
        onChange={setKeep}
      />
      <p className="muted small">
        {t('same')}{' '}
        {name && !isDated
          ? t('nextPartner', { name })
          : t(isDated ? 'nextDated' : hasTrustees(election) ? 'nextGuarded' : 'nextOpen')}
      </p>
      {starting.error && <AdminProblem error={starting.error} />}
      <div className="row">
        {!isDated && (
          <Button variant="primary" busy={busy} onClick={() => starting.mutate('open')}>
            {t('start')}
          </Button>
        )}
        <Button variant={isDated ? 'primary' : 'secondary'} busy={busy} onClick={() => starting.mutate('draft')}>
          {t(isDated ? 'prepare' : 'edit')}
        </Button>
      </div>
    </section>
  );
}
