/** The partner's own count, shown with the components of the result page. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { Details } from '../../ui/Details';
import { PhaseChip } from '../elections/PhaseChip';
import { Turnout } from '../elections/Turnout';
import { useTranslated } from '../elections/useTranslated';
import { allWithdrawals, WithdrawnOptions } from '../elections/WithdrawnOptions';
import { Declared } from '../meeting/Declared';
import { refuses } from '../partner/service';
import { type Account, withTextsOf } from '../result/account';
import { ContestView } from '../result/ContestView';
import { reasonIn, useBareReason } from '../result/Decision';
import { withoutWinners } from '../result/outcome';
import { Sentences } from '../result/Sentences';
import { UnitsNote } from '../result/UnitsNote';
import { type Besides, besidesOf } from './rounds';
import type { GuardedCount, GuardedElection } from './service';

/** Whether a run-off may have followed. It would be an election of its own, which a partner cannot tie to this one. */
const leavesOpen = (account: Account): boolean =>
  account.kind !== 'motion' && (reasonIn(account) !== undefined || account.unfilled_seats > 0);

export function ElectionCount({ guarded, rules }: { guarded: GuardedElection; rules: Election | undefined }): ReactNode {
  const t = useTranslations('guarded.count');
  const election = useTranslated(rules);
  const [count] = guarded.counts;
  if (!count) return null;
  const { phase, result, voted } = count;
  const accounts = result?.accounts?.map((account) => (election ? withTextsOf(election, account) : account)) ?? [];
  return (
    <>
      <section className="stack" aria-labelledby="count">
        <h2 id="count">{t('title', { partner: guarded.partner_name })}</h2>
        {result ? <Sentences accounts={accounts} /> : <NoResult count={count} guarded={guarded} />}
        {accounts.some(leavesOpen) && <p>{t('runOffElsewhere')}</p>}
        {result && election && <UnitsNote election={election} />}
        {election && allWithdrawals(election).length > 0 && (
          <dl className="facts">
            <WithdrawnOptions withdrawals={allWithdrawals(election)} />
          </dl>
        )}
        <Turnout
          phase={phase}
          voted={result?.total_votes ?? voted}
          roll={guarded.roll_size}
          isOnlineOnly={!result && !!rules?.paper}
        />
      </section>
      {result && <Figures accounts={accounts} count={count} guarded={guarded} />}
    </>
  );
}

export function MeetingCounts({ guarded }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.count');
  return (
    <section className="stack" aria-labelledby="count">
      <h2 id="count">{t('title', { partner: guarded.partner_name })}</h2>
      {guarded.counts.length === 0 && <p>{t('noVotes')}</p>}
      {guarded.counts.map((count) => (
        <Vote key={count.id} count={count} guarded={guarded} />
      ))}
    </section>
  );
}

interface CountProps {
  count: GuardedCount;
  guarded: GuardedElection;
}

function Vote({ count, guarded }: CountProps): ReactNode {
  const t = useTranslations('guarded.count');
  const { title, phase, result } = count;
  const accounts = result?.accounts ?? [];
  // The chip would call such a result final.
  const isFollowed = accounts.some((account) => besidesOf(account, count, guarded.counts).later);
  const verdictOf = (account: Account, sentence: string): ReactNode => (
    <Verdict account={account} besides={besidesOf(account, count, guarded.counts)} sentence={sentence} />
  );
  return (
    <article className="card stack">
      <div className="spread">
        <h3>{title}</h3>
        {!isFollowed && <PhaseChip phase={phase} />}
      </div>
      {result ? (
        <>
          <Sentences accounts={accounts} verdictOf={verdictOf} />
          <Details title={t('figures')}>
            <Figures accounts={accounts} count={count} guarded={guarded} />
          </Details>
        </>
      ) : (
        <NoResult count={count} guarded={guarded} />
      )}
    </article>
  );
}

/** A casting vote or a later round comes before what these ballots gave, which is then not the outcome. */
function Verdict({ account, besides, sentence }: { account: Account; besides: Besides; sentence: string }): ReactNode {
  const t = useTranslations('guarded.count');
  const reason = useBareReason(account);
  const { castingVote, later, hasEarlier } = besides;
  if (!castingVote && !later) return <strong>{hasEarlier ? t('inThisRound', { verdict: sentence }) : sentence}</strong>;
  const isTied = castingVote && (account.kind === 'motion' || account.options.every(({ mark }) => mark !== 'won'));
  return (
    <>
      {later && (
        <p>
          <strong>{t('later', { title: later.title })}</strong>
        </p>
      )}
      {castingVote && <Declared decision={castingVote} />}
      <p>{isTied ? t('tied') : t('alone', { verdict: reason ?? sentence })}</p>
    </>
  );
}

function Figures({ accounts, count, guarded }: CountProps & { accounts: Account[] }): ReactNode {
  return accounts.map((account) => {
    const { castingVote, later } = besidesOf(account, count, guarded.counts);
    return (
      <ContestView
        key={account.contest}
        account={later ? withoutWinners(account) : account}
        working={count.result?.contests[account.contest]}
        isPartial={castingVote !== undefined || later !== undefined}
      />
    );
  });
}

function NoResult({ count: { id, phase }, guarded: { standing, home_name: home, partner_name: partner } }: CountProps): ReactNode {
  const t = useTranslations('guarded.count');
  if (isCancelled(phase)) return <p>{t('cancelled')}</p>;
  if (refuses(standing, id)) return <p>{t('stopped', { partner })}</p>;
  return <p>{t(phase === 'tallied' ? 'held' : isOver(phase) ? 'closed' : 'open', { home })}</p>;
}
