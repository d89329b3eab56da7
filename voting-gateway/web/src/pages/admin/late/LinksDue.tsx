/** Reminds every organiser of the late voters who have not been sent or shown their link. */
import { queryOptions, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ButtonLink } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { type CardVoter, cardPath, getCard } from '../../members/service';
import { lateRequestsQuery } from '../service';

/** Each voter costs a request and a notice. A longer list is invited like a roll. */
const MAX_FOLLOWED = 10;

/** The pause between two looks at a mail that may still be refused. */
const WAITING_POLL_MS = 10_000;

const WITH_LINK = ['invitation', 'reminder', 'link-sent', 'link-requested', 'code-shown', 'letter-printed', 'short-link-made'];

export function LinksDue({ id }: { id: string }): ReactNode {
  const { data } = useQuery(lateRequestsQuery(id));
  const added = data?.requests.filter(({ state, voters }) => state === 'added' && voters.length <= MAX_FOLLOWED) ?? [];
  const labels = new Set(added.flatMap(({ voters }) => voters.map(({ label }) => label)));
  return [...labels].map((label) => <LinkDue key={label} id={id} label={label} />);
}

function isDue(voter: CardVoter): boolean {
  if (voter.link === 'own-key' || voter.link === 'over' || voter.link === 'struck') return false;
  if (voter.has_voted || voter.has_key || voter.is_letter_out) return false;
  return !voter.history.some(({ kind, state }) => WITH_LINK.includes(kind) && state !== 'refused');
}

const isWaiting = (voter?: CardVoter | null): boolean => voter?.history.some(({ state }) => state === 'waiting') ?? false;

/** Whoever has their link is not asked about again on every tab, or whenever the window gets the focus. */
const voterQuery = (id: string, label: string) =>
  queryOptions({
    queryKey: ['members', 'late', label, id],
    queryFn: async () => (await getCard(label, id)).elections[0]?.voter ?? null,
    staleTime: ({ state: { data } }) => (data && !isDue(data) && !isWaiting(data) ? Number.POSITIVE_INFINITY : 0),
    refetchInterval: ({ state }) => isWaiting(state.data) && WAITING_POLL_MS,
  });

function LinkDue({ id, label }: { id: string; label: string }): ReactNode {
  const t = useTranslations('admin.late');
  const { data: voter, isFetchedAfterMount } = useQuery(voterQuery(id, label));
  // The link may have been shown since the last visit.
  if (!isFetchedAfterMount || !voter || !isDue(voter)) return null;
  return (
    <Notice tone="warning" title={t('linkDue', { name: voter.name || label })}>
      <div>
        <ButtonLink to={cardPath(label, id)}>{t('giveLink')}</ButtonLink>
      </div>
    </Notice>
  );
}
