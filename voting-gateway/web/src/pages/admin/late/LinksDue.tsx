/** Reminds every organiser of the late voters who have not been sent or shown their link. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ButtonLink } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { type CardVoter, cardPath, cardQuery } from '../../members/service';
import { lateRequestsQuery } from '../service';

/** Each voter costs a request and a notice. A longer list is invited like a roll. */
const MAX_FOLLOWED = 10;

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

function LinkDue({ id, label }: { id: string; label: string }): ReactNode {
  const t = useTranslations('admin.late');
  const { data } = useQuery(cardQuery(label, id));
  const voter = data?.elections[0]?.voter;
  if (!voter || !isDue(voter)) return null;
  return (
    <Notice tone="warning" title={t('linkDue', { name: voter.name || label })}>
      <div>
        <ButtonLink to={cardPath(label, id)}>{t('giveLink')}</ButtonLink>
      </div>
    </Notice>
  );
}
