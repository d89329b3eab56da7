import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Link, useParams } from 'wouter';
import '../styles/receipt.css';
import { useLive } from '../app/live';
import { electionQuery } from '../services/elections';
import { reduceMe } from '../services/live';
import { ownReceipt } from '../services/ownReceipt';
import { useAccount } from '../session';
import { ButtonLink } from '../ui/Button';
import { LoadedPage } from '../ui/Loaded';
import { Notice } from '../ui/Notice';
import { Page } from '../ui/Page';
import { TimeText } from '../ui/TimeText';
import { Stub } from './check/Stub';

/** The confirmation page, with the voter's receipt. */
export default function Receipt() {
  const { id = '' } = useParams();
  const t = useTranslations('receipt');
  const account = useAccount();
  const { data: election } = useQuery(electionQuery(id));
  const live = useLive('me', reduceMe);
  const hash = live.data?.find((own) => own.election_id === id)?.ballot_hash;
  const accountId = account?.id ?? '';
  const receipt = useQuery({ queryKey: ['receipt', accountId, id, hash], queryFn: () => ownReceipt(accountId, id, hash) });
  const path = `/app/elections/${id}`;

  return (
    <LoadedPage query={receipt} title={t('title')}>
      {(found) =>
        found ? (
          <Page title={t('title')} lead={t('lead')} mark="success" narrow>
            {election?.phase === 'open' && (
              <div className="no-print">
                <p>{t.rich('next', { time: () => <TimeText iso={election.closes_at} /> })}</p>
                {election.reason === undefined && (
                  <p>
                    {t('revote')} <Link href={`${path}/vote`}>{t('toVote')}</Link>
                  </p>
                )}
              </div>
            )}
            <Stub receipt={found} election={election} />
            <p className="no-print">
              <Link href="/app/elections">{t('toElections')}</Link>
            </p>
          </Page>
        ) : (
          <Page title={t('missingTitle')} back={{ to: path, label: election?.title ?? t('election') }} narrow>
            <Notice title={t(election?.hasVoted ? 'elsewhereTitle' : 'notVotedTitle')}>
              <p>{t(election?.hasVoted ? 'elsewhereBody' : 'notVotedBody')}</p>
              <ButtonLink to={election?.hasVoted ? '/app/check' : path}>{t(election?.hasVoted ? 'toCheck' : 'toElection')}</ButtonLink>
            </Notice>
          </Page>
        )
      }
    </LoadedPage>
  );
}
