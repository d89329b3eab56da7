/** The partner's own count, shown with the components of the result page. */
import { Fragment, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { Details } from '../../ui/Details';
import { Turnout } from '../elections/Turnout';
import { useTranslated } from '../elections/useTranslated';
import { allWithdrawals, WithdrawnOptions } from '../elections/WithdrawnOptions';
import { SecrecyNotice } from '../meeting/SecrecyNotice';
import { refuses } from '../partner/service';
import { type Account, withTextsOf } from '../result/account';
import { ContestView } from '../result/ContestView';
import { reasonIn } from '../result/Decision';
import { Explanations } from '../result/Explanations';
import { OtherResult } from '../result/OtherResult';
import { isPartial, partOf, type QuestionOutcome, withoutWinners } from '../result/outcome';
import { ReplacedElsewhere } from '../result/ReplacedElsewhere';
import { PostsWithoutVote, Sentences, useSentence } from '../result/Sentences';
import { UnitsNote } from '../result/UnitsNote';
import { useCorrectedNames } from '../result/useNames';
import { Summary, Verdict } from '../result/Verdict';
import { type GuardedCount, type GuardedElection, type GuardedItem, isLost } from './service';

/** Whether a run-off may have followed. It would be an election of its own, which a partner cannot tie to this one. */
const leavesOpen = (account: Account): boolean =>
  account.kind !== 'motion' && (reasonIn(account) !== undefined || account.unfilled_seats > 0);

export function ElectionCount({ guarded, rules }: { guarded: GuardedElection; rules: Election | undefined }): ReactNode {
  const t = useTranslations('guarded.count');
  const election = useTranslated(rules);
  const corrected = useCorrectedNames(rules?.corrections);
  const [count] = guarded.counts;
  if (!count) return null;
  const { phase, result, voted } = count;
  const isPending = !result && !isCancelled(phase) && !isLost(guarded);
  const accounts = result?.accounts?.map((account) => corrected(account, election && withTextsOf(election, account))) ?? [];
  return (
    <>
      <section className="stack" aria-labelledby="count">
        <h2 id="count">{t('title', { partner: guarded.partner_name })}</h2>
        <PostsWithoutVote posts={result?.posts_without_vote} />
        {result ? <Sentences accounts={accounts} /> : <NoResult count={count} guarded={guarded} />}
        {isPending && <SecrecyNotice warning={count.warning} contests={election?.contests} />}
        {accounts.some(leavesOpen) && <p>{t('runOffElsewhere')}</p>}
        {result && election && <UnitsNote election={election} />}
        <ReplacedElsewhere voters={result?.replaced_elsewhere} />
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
      {result && <Figures accounts={accounts} count={count} />}
    </>
  );
}

interface MeetingProps {
  guarded: GuardedElection;
  /** Those of the meeting and of all its votes. */
  corrections?: Election['corrections'];
}

export function MeetingCounts({ guarded, corrections }: MeetingProps): ReactNode {
  const t = useTranslations('guarded.count');
  const { items = [] } = guarded;
  return (
    <section className="stack" aria-labelledby="count">
      <h2 id="count">{t('title', { partner: guarded.partner_name })}</h2>
      {items.length === 0 && <p>{t('noVotes')}</p>}
      {items.map((item) => (
        <Item key={item.id} item={item} guarded={guarded} corrections={corrections} />
      ))}
    </section>
  );
}

/** Leaves out a vote that nobody took part in, because an amendment or a decision took its place before it was called. */
function countsOn({ votes, outcomes }: GuardedItem, counts: GuardedCount[]): GuardedCount[] {
  const own = counts.filter(({ id }) => votes.includes(id));
  const rounds = outcomes.flatMap((outcome) => outcome.rounds);
  if (rounds.length === 0) return own;
  return own.filter(({ id, voted }) => voted > 0 || rounds.some(({ vote }) => vote === id));
}

/** What stands on an item, and below it the votes that led there. */
function Item({ item, guarded, corrections }: MeetingProps & { item: GuardedItem }): ReactNode {
  const t = useTranslations('guarded.count');
  const { title, amendment, outcomes } = item;
  const counts = countsOn(item, guarded.counts);
  // A lone vote says best by itself why it has no result.
  const stated = outcomes.filter(({ rounds }) => counts.length !== 1 || rounds.some(({ status }) => status === 'stands'));
  return (
    <article className="card stack">
      <h3>{amendment === undefined ? title : t('amendmentTo', { title })}</h3>
      {amendment !== undefined && <p className="marked">{amendment}</p>}
      {stated.map((outcome) => (
        <div key={outcome.contest}>
          {outcomes.length > 1 && <p>{outcome.title}</p>}
          <Summary outcome={outcome} />
        </div>
      ))}
      {counts.map((count, at) => (
        <div key={count.id} className="stack-tight">
          {counts.length > 1 && <h4 style={{ margin: 0 }}>{t('vote', { number: at + 1 })}</h4>}
          <SecrecyNotice warning={count.warning} />
          <Vote count={count} guarded={guarded} corrections={corrections} outcomes={outcomes} />
        </div>
      ))}
    </article>
  );
}

interface CountProps extends MeetingProps {
  count: GuardedCount;
}

function Vote({ count, guarded, corrections, outcomes }: CountProps & { outcomes: QuestionOutcome[] }): ReactNode {
  const t = useTranslations('guarded.count');
  const describe = useSentence();
  const corrected = useCorrectedNames(corrections?.filter((correction) => correction.election_id === count.id));
  if (!count.result) return <NoResult count={count} guarded={guarded} />;
  const accounts = count.result.accounts?.map((account) => corrected(account)) ?? [];
  return (
    <>
      {accounts.map((account) => {
        const part = partOf(outcomes, count.id, account.contest);
        return (
          <Fragment key={account.contest}>
            {part && outcomes.length > 1 && <p className="muted">{part.outcome.title}</p>}
            {part && (
              <Verdict part={part} account={account} isBelowSummary>
                {describe(account)}
              </Verdict>
            )}
            <Explanations election={undefined} account={account} />
            <OtherResult account={account} />
          </Fragment>
        );
      })}
      <ReplacedElsewhere voters={count.result.replaced_elsewhere} />
      <Details title={t('figures')}>
        <Figures accounts={accounts} count={count} outcomes={outcomes} />
      </Details>
    </>
  );
}

interface FiguresProps {
  accounts: Account[];
  count: GuardedCount;
  outcomes?: QuestionOutcome[];
}

function Figures({ accounts, count, outcomes }: FiguresProps): ReactNode {
  return accounts.map((account) => {
    const part = partOf(outcomes, count.id, account.contest);
    return (
      <ContestView
        key={account.contest}
        account={part?.round.status === 'superseded' ? withoutWinners(account) : account}
        working={count.result?.contests[account.contest]}
        isPartial={isPartial(part)}
      />
    );
  });
}

function NoResult({ count: { id, phase }, guarded }: CountProps): ReactNode {
  const t = useTranslations('guarded.count');
  const { standing, home_name: home, partner_name: partner } = guarded;
  if (isCancelled(phase)) return <p>{t('cancelled')}</p>;
  if (refuses(standing, id)) return <p>{t('stopped', { partner })}</p>;
  if (isLost(guarded)) return <p>{t('lost', { home })}</p>;
  return <p>{t(phase === 'tallied' ? 'held' : isOver(phase) ? 'closed' : 'open', { home })}</p>;
}
