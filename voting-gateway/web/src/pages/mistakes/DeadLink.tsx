/** Explains why a link or a code was refused, and says whom to ask. It uses only what the server tells anybody. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { isCancelled } from 'voting-sdk/api/phases';
import { Link } from 'wouter';
import { useOrganisation } from '../../app/organisation';
import { electionQuery } from '../../services/elections';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { useErasedAt } from '../erasure/service';
import { Replaced } from './Remarks';

interface DeadLinkProps {
  /** The election that the link names. A typed code names none. */
  id: string | undefined;
  /** The code of the refusal. */
  refusal: string;
}

const CAUSES: Record<string, 'deleted' | 'cut' | 'unknown' | undefined> = {
  draft_deleted: 'deleted',
  invalid_access_code: 'cut',
  unknown_election: 'unknown',
};

export default function DeadLink({ id, refusal }: DeadLinkProps) {
  const t = useTranslations('mistakes.dead');
  const region = useRegion();
  const { contact, email, phone } = useOrganisation();
  const { data: election } = useQuery({ ...electionQuery(id ?? ''), enabled: id !== undefined && !CAUSES[refusal], retry: false });
  const erasedAt = useErasedAt(election ?? { id: '', phase: 'draft' });
  const whom = [contact, email, phone].filter(Boolean).join(', ') || election?.created_by;
  const ask = whom ? t('ask', { whom }) : t('askSender');
  const cause = election && isCancelled(election.phase) ? 'cancelled' : erasedAt ? 'erased' : id && CAUSES[refusal];
  // A receipt has a code too, which is long enough to be taken for a key.
  if (!id && refusal === 'invalid_voter_key') return <p>{`${t('notReceipt')} ${whom ? ask : ''}`}</p>;
  // Otherwise the field's error has said it all.
  if (!cause) return whom && <p>{ask}</p>;
  return (
    <>
      <Notice title={t(`${cause}.title`)}>
        <p>{t(`${cause}.body`)}</p>
        {erasedAt && <p>{t('erasedAt', { at: formatDateTime(erasedAt, region) })}</p>}
        <p>{ask}</p>
        {election && <Link href={`/app/elections/${election.id}`}>{t('about')}</Link>}
      </Notice>
      {election?.replaced_by && <Replaced id={election.id} by={election.replaced_by} />}
    </>
  );
}
