import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { useAccount } from '../../../session';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { toast } from '../../../ui/toasts';
import { AdminProblem } from '../../admin/AdminProblem';
import { CheckField, TextArea } from '../../admin/fields';
import { correctVoter, replaceLink } from '../../admin/service';
import { type CardVoter, changeMember, type Member, mailLink, refreshMembers } from '../service';
import { LinkUse } from './LinkUse';
import { mayBeOut } from './newLink';

interface AddressFormProps {
  election: string;
  voter: CardVoter;
  member: Member | undefined;
  onLeave: () => void;
}

/** Corrects a voter's addresses on one roll, and sends their link to a new one. */
export function AddressForm({ election, voter, member, onLeave }: AddressFormProps): ReactElement {
  const t = useTranslations('members.card.address');
  const words = useTranslations();
  const queries = useQueryClient();
  const listed = useAccount()?.roles.includes('admin') ? member : undefined;
  // The card is refetched after each attempt, and a second attempt must still do what the first one left undone.
  const [before] = useState({ email: voter.email ?? '', postal: voter.postal ?? '' });
  const [email, setEmail] = useState(before.email);
  const [postal, setPostal] = useState(before.postal);
  const [alsoInList, setAlsoInList] = useState(true);
  const [isTicked, setIsTicked] = useState<boolean>();
  const changes = {
    ...(email.trim() === before.email ? {} : { email: email.trim() }),
    ...(postal === before.postal ? {} : { postal }),
  };
  const sends = Boolean(changes.email) && (voter.link === 'mailable' || voter.link === 'no-address');
  const hasMoved = changes.email !== undefined || (changes.postal !== undefined && before.email === '');
  const mayHaveArrived = hasMoved && mayBeOut(voter);
  const wasMailed = voter.history.some(({ state, email: to }) => state === 'sent' && to === before.email);
  const hasNewLink = mayHaveArrived && (isTicked ?? wasMailed);
  const saving = useMutation({
    mutationFn: async () => {
      await correctVoter(election, voter.label, changes);
      if (listed && alsoInList) await changeMember(listed, changes);
      if (hasNewLink) await replaceLink(election, voter.label);
      if (sends) await mailLink(election, voter.label);
    },
    onSuccess: () => {
      toast(sends ? words('members.card.sent', { email: email.trim() }) : t('saved'));
      onLeave();
    },
    onSettled: () => refreshMembers(queries),
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!saving.isPending) saving.mutate();
  };
  const isInvalid = saving.error !== null && ['invalid_voter', 'invalid_member'].includes(problemFrom(saving.error).code);
  return (
    <form className="stack" onSubmit={submit}>
      <Field
        label={words('admin.voters.fields.email')}
        inputMode="email"
        autoComplete="off"
        autoCapitalize="none"
        autoFocus
        value={email}
        error={isInvalid ? t('invalid') : undefined}
        onChange={({ target }) => setEmail(target.value)}
      />
      <TextArea label={words('admin.voters.fields.postal')} rows={3} value={postal} onChange={setPostal} />
      {listed && <CheckField label={t('inList')} checked={alsoInList} onChange={setAlsoInList} />}
      {mayHaveArrived && <CheckField label={t('newLink')} hint={t('newLinkHint')} checked={hasNewLink} onChange={setIsTicked} />}
      {hasNewLink && <LinkUse voter={voter} />}
      {saving.error && !isInvalid && <AdminProblem error={saving.error} />}
      <div className="row">
        <Button type="submit" variant="primary" busy={saving.isPending}>
          {t(sends ? 'saveAndSend' : 'save')}
        </Button>
        <Button variant="quiet" onClick={onLeave}>
          {words('common.cancel')}
        </Button>
      </div>
    </form>
  );
}
