/** An election's tab Ballot: every word that voters read, and what has changed since the announcement. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import type { Election } from 'voting-sdk/api/types';
import { useParams } from 'wouter';
import { ButtonLink } from '../../../ui/Button';
import { isChangeable } from '../draft';
import { WithdrawalRequests, WithdrawButton } from '../Withdrawals';
import { ElectionFrame } from './ElectionFrame';

export default function BallotTab(): ReactNode {
  const { id = '' } = useParams();
  return (
    <ElectionFrame id={id} tab="ballot">
      {(election) => <Ballot election={election} />}
    </ElectionFrame>
  );
}

function Ballot({ election }: { election: Election }): ReactNode {
  const t = useTranslations('desk.ballot');
  const { id, phase } = election;
  const isRunning = ['scheduled', 'open', 'closed'].includes(phase);
  return (
    <div className="stack-wide">
      {isRunning && <WithdrawalRequests id={id} />}
      <div className="row">
        {isChangeable(election) && <ButtonLink to={`/app/admin/${id}/edit?step=questions`}>{t('edit')}</ButtonLink>}
        {isRunning && <WithdrawButton election={election} />}
      </div>
      <Words election={election} />
    </div>
  );
}

/** Stands in for `BallotWords`. */
function Words({ election }: { election: Election }): ReactNode {
  return currentContests(election).map(({ title, options }) => (
    <section key={title} className="stack-tight">
      <h2 className="h3">{title}</h2>
      <p>{options.map(({ name }) => name).join(' · ')}</p>
    </section>
  ));
}
