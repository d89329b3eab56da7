import { useId } from 'react';
import { useTranslations } from 'use-intl';
import type { Contest, Election } from 'voting-sdk/api/types';
import { formOf } from 'voting-sdk/ballot/form';
import { formatDecimal, formatNumber, formatShare } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { ScaleContext, useVotes } from '../../ui/votes';
import { type Account, decidingOf, hasDroppedOut, hasTotals, type OptionAccount, scaleOf } from './account';
import { Ruled } from '../elections/Extras';
import { answerIn } from '../elections/useTranslated';
import { CountsView, type Working } from './CountsView';
import { DecisionFigures, TiedNames } from './Decision';
import { lengthsOf } from './lengths';
import { ListsView } from './ListsView';
import { MisleadingSides } from './MisleadingSides';
import { Wide } from './More';
import { hasNoVotes, isByShare, isWithheldForGroup } from './ownRules';
import { TiesView } from './TiesView';
import { Unopened } from './Unopened';
import { useStanding } from './useStanding';
import { useTerms } from './useTerms';

interface ContestViewProps {
  /** The election, if this server can put its rules into words. */
  election?: Pick<Election, 'id' | 'contests'>;
  account: Account;
  /** The working of the count. */
  working: Working | undefined;
  /** Whether the outcome takes more than this count, such as a casting vote or a run-off. */
  isPartial?: boolean;
}

/** One question's rule, and its figures unless they are withheld. */
export function ContestView({ election, account, working, isPartial }: ContestViewProps) {
  const t = useTranslations();
  const { rule, remarks } = useTerms()(account);
  const id = useId();
  const { title, seats, verdict, ballots, unopened } = account;
  return (
    <section className="stack contest-result" aria-labelledby={id}>
      <div className="stack-tight">
        <h2 id={id}>{title}</h2>
        <p className="muted small">
          {rule}
          {seats > 1 && <> · {t('election.seats', { count: seats })}</>}
        </p>
        {remarks.length > 0 && (
          <ul className="small">
            {remarks.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        )}
        {election && account.rules && <Ruled part="rules" id={election.id} place={account.contest} />}
      </div>
      {/* Once there is a verdict, the warning stands beside that. */}
      {verdict === 'pending' && <MisleadingSides sides={account.misleading_sides} />}
      <Unopened account={account} />
      {verdict === 'withheld' && !unopened && (
        <Notice title={t('result.withheldTitle')}>
          {!isWithheldForGroup(account) && <p>{t('result.withheldBody', { count: ballots })}</p>}
        </Notice>
      )}
      {verdict !== 'withheld' && (
        <ScaleContext.Provider value={scaleOf(account)}>
          {!isPartial && <TiedNames account={account} />}
          <ListsView account={account} />
          <Figures account={account} contest={election?.contests[account.contest]} id={id} />
          <ShareNote account={account} />
          {isByShare(account) && <p className="muted small">{t('result.own.shareOfYes')}</p>}
          <DecisionFigures account={account} />
          <HowCounted account={account} working={working} />
        </ScaleContext.Provider>
      )}
    </section>
  );
}

const SUMS = { marks: 'votes', scores: 'points', ranking: 'firstPreferences' } as const;

/** The table, with a bar below each name. `id` is that of the heading. */
function Figures({ account, contest, id }: { account: Account; contest: Contest | undefined; id: string }) {
  const t = useTranslations('result');
  const answers = useTranslations('vote');
  const locale = useRegion();
  const { votes } = useVotes();
  const { title, kind, verdict, method, options, ballots, weight, blank, invalid } = account;
  const isMotion = kind === 'motion';
  const showsOutcome = verdict !== 'pending' && !isMotion;
  const showsShare = account.share_of !== undefined || isByShare(account);
  const showsNo = hasNoVotes(account);
  const standingOf = useStanding();
  const showsTotal = hasTotals(account);
  const lengths = lengthsOf(account);
  const totalOf = (option: OptionAccount): string => {
    if (option.left_out) return t('counts.leftOut');
    return hasDroppedOut(account, option) ? '–' : formatDecimal(decidingOf(option), locale);
  };
  return (
    <>
      {/* A <caption> would scroll with the table. */}
      <p id={`${id}-caption`} className="muted small">
        {t(`${isMotion ? 'motionCaption' : 'caption'}${weight === ballots ? '' : 'Weighed'}`, {
          count: ballots,
          ballots: formatNumber(ballots, locale),
          blank: votes(blank),
          weight: votes(weight),
        })}
        {invalid > 0 && t('captionInvalid', { count: votes(invalid) })}
      </p>
      <div className="result-grid">
        <Wide title={t('tableOf', { title })}>
          <table className="table" aria-labelledby={id} aria-describedby={`${id}-caption`}>
            <thead>
              <tr>
                <th scope="col">{t('option')}</th>
                <th scope="col" className="number">
                  {t(showsNo ? 'own.yes' : SUMS[formOf(method)])}
                </th>
                {showsNo && (
                  <th scope="col" className="number">
                    {t('own.no')}
                  </th>
                )}
                {showsShare && (
                  <th scope="col" className="number">
                    {t('share')}
                  </th>
                )}
                {showsTotal && (
                  <th scope="col" className="number">
                    {t('total')}
                  </th>
                )}
                {showsOutcome && <th scope="col">{t('outcome')}</th>}
              </tr>
            </thead>
            <tbody>
              {options.map((option, place) => (
                <tr key={option.option} className={option.seats > 0 ? 'is-elected' : undefined}>
                  <th scope="row">
                    {isMotion ? answerIn(answers, option.name) : option.name}
                    {option.list !== undefined && <span className="small muted"> ({option.list})</span>}
                    {contest?.rules && <Ruled part="resultLabels" contest={contest} option={option.option} />}
                    <span className="bar-track" aria-hidden="true">
                      <span style={{ width: `${(lengths[place] ?? 0) * 100}%` }} />
                    </span>
                  </th>
                  <td className="number">{votes(option.votes)}</td>
                  {showsNo && <td className="number">{votes(option.against ?? 0)}</td>}
                  {showsShare && <td className="number">{option.share ? formatShare(option.share, locale) : '–'}</td>}
                  {showsTotal && <td className="number">{totalOf(option)}</td>}
                  {showsOutcome && (
                    <td>
                      <Mark kind={verdict === 'answered' ? 'answers' : kind} option={option} /> {standingOf(option, account)}
                    </td>
                  )}
                </tr>
              ))}
              {isMotion && (
                <tr>
                  <th scope="row">{t('abstentions')}</th>
                  <td className="number">{votes(blank)}</td>
                  {showsShare && <td className="number">–</td>}
                </tr>
              )}
            </tbody>
          </table>
        </Wide>
      </div>
    </>
  );
}

/** What became of an option. */
function Mark({ kind, option: { mark, seats } }: { kind: Account['kind']; option: OptionAccount }) {
  const t = useTranslations();
  const chip = (text: string) => <span className="chip chip-final">{text}</span>;
  if (mark === 'withdrawn') return t('vote.withdrawn');
  if (mark === 'vacant') return chip(t('result.vacant', { count: seats }));
  if (kind === 'lists') return chip(t('result.seatsWon', { count: seats }));
  return mark === 'won' && chip(t(kind === 'answers' ? 'result.won' : 'result.elected'));
}

const OF_VOTES = { cast: 'ballots', 'with-abstentions': 'all', entitled: 'roll', present: 'present' } as const;
const OF_POINTS = { cast: 'points', 'with-abstentions': 'allPoints', entitled: 'rollPoints', present: 'presentPoints' } as const;

/** Explains the base of the shares. */
function ShareNote({ account }: { account: Account }) {
  const { share_of: whole, majority, kind, figure, ballots, weight, blank, invalid, roll, withdrawals } = account;
  const t = useTranslations('result.shareOf');
  const { votes } = useVotes();
  if (whole === undefined) return null;
  const key = (figure === 'points' ? OF_POINTS : OF_VOTES)[majority?.rule.base ?? 'cast'];
  const isWeighed = key === 'roll' ? (roll.weight ?? roll.voters) !== roll.voters : weight !== ballots;
  const words = { whole: votes(whole), weighed: String(isWeighed) };
  // The base leaves out ballots for withdrawn options only if the count can tell them apart.
  const isReduced = key === 'ballots' && whole < weight - invalid - blank - (account.unopened?.weight ?? 0);
  if (isReduced && withdrawals.length > 0) return <p className="muted small">{t('standing', words)}</p>;
  return <p className="muted small">{t(key === 'ballots' && kind === 'motion' ? 'motion' : key, words)}</p>;
}

/** How it was counted: ties, rounds and comparisons. */
function HowCounted({ account, working = { rounds: [] } }: ContestViewProps) {
  // Under a question's own rules, the explanations tell of the ties.
  const areTiesExplained = account.findings !== undefined && account.explanations?.length;
  return (
    <>
      {!areTiesExplained && <TiesView account={account} hasSteps={working.rounds.length > 1} />}
      <CountsView account={account} working={working} />
    </>
  );
}
