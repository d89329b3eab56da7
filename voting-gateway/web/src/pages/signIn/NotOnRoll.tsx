import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import type { Account } from '../../api/types';
import { electionQuery } from '../../services/elections';
import { realAddress } from '../../session/person';
import { Contact } from './Contact';
import { methodsQuery, securityQuery } from './service';

/** Tells someone who is missing from a roll what was looked for, and whom to ask. */
export default function NotOnRoll({ account, electionId }: { account: Account; electionId: string }) {
  const t = useTranslations('signIn.roll');
  const [security, methods, election] = [useQuery(securityQuery), useQuery(methodsQuery), useQuery(electionQuery(electionId))];
  if (security.isPending || methods.isPending) return null;
  const [email, number] = [realAddress(account.email), security.data?.member_number];
  const contact = methods.data?.contact ?? election.data?.created_by;
  return (
    <>
      <p>
        {email && number ? t('both', { email, number }) : email ? t('address', { email }) : number && t('number', { number })} {t('other')}
      </p>
      {contact && <Contact name={contact} />}
    </>
  );
}
