import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { toast } from '../../../ui/toasts';
import { AdminProblem } from '../../admin/AdminProblem';
import { correctVoter } from '../../admin/service';
import { type CardVoter, type Member, refreshMembers } from '../service';

interface StandingProps {
  election: string;
  voter: CardVoter;
  member: Member | undefined;
  /** Called once the roll has the member list's address. */
  onMoved: () => void;
}

/** Whether a voter has voted, and whatever keeps them from it. */
export function Standing({ election, voter, member, onMoved }: StandingProps): ReactElement {
  const t = useTranslations('members.card');
  const { label, name, link, has_voted: hasVoted, is_present: isPresent } = voter;
  const isOther = member !== undefined && (member.name !== name || (member.label !== label && !label.includes('@')));
  const facts = [
    isOther ? t('onRollAs', { who: name ? `${name} (${label})` : label }) : t('onRoll'),
    hasVoted !== undefined && t(hasVoted ? 'voted' : 'notVoted'),
    isPresent !== undefined && t(isPresent ? 'present' : 'absent'),
    voter.has_key && !hasVoted && link !== 'own-key' && t('opened'),
    voter.has_no_question && t('noQuestion'),
  ];
  return (
    <>
      <p>
        <strong>{facts.filter(Boolean).join(' ')}</strong>{' '}
        {link === 'mailable' ? t('goesTo', { email: voter.email ?? '' }) : t(`links.${link}`)}
      </p>
      {voter.undeliverable && link !== 'over' && <Notice tone="warning">{t('undeliverable', { email: voter.email ?? '' })}</Notice>}
      {voter.outdated.length > 0 && link !== 'over' && <Outdated election={election} voter={voter} onMoved={onMoved} />}
    </>
  );
}

/** Offers the member list's address or name to a roll that has another. */
function Outdated({ election, voter: { label, outdated }, onMoved }: Omit<StandingProps, 'member'>): ReactElement {
  const t = useTranslations('members.card.outdated');
  const queries = useQueryClient();
  const hasNewAddress = outdated.some(({ fact, new: now }) => fact !== 'name' && now !== '');
  const describe = ({ fact, old, new: now }: (typeof outdated)[number]): string => {
    if (fact === 'name') return t(hasNewAddress ? 'name' : 'nameAlone', { name: now });
    if (now === '') return t('removed', { address: old.replaceAll('\n', ', ') });
    return t(fact === 'email' ? 'email' : 'postal', { address: now.replaceAll('\n', ', ') });
  };
  const updating = useMutation({
    mutationFn: () => correctVoter(election, label, Object.fromEntries(outdated.map(({ fact, new: now }) => [fact, now]))),
    onSuccess: () => {
      toast(t(hasNewAddress ? 'done' : 'nameDone'));
      onMoved();
    },
    onSettled: () => refreshMembers(queries),
  });
  return (
    <Notice>
      {outdated.map((one) => (
        <p key={one.fact}>{describe(one)}</p>
      ))}
      <div>
        <Button busy={updating.isPending} onClick={() => updating.mutate()}>
          {t(hasNewAddress ? 'use' : 'useName')}
        </Button>
      </div>
      {updating.error && <AdminProblem error={updating.error} />}
    </Notice>
  );
}
