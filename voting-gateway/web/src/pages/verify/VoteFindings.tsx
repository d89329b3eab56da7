/** Shows what the ledger says about a meeting's votes: who could vote, the quorum, and the result. */
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { QuestionOutcome } from 'voting-sdk/audit/outcomes';
import type { ContestOutcome, Members, VoteSummary } from 'voting-sdk/audit/votes';
import { Link } from 'wouter';
import { useVotes } from '../../ui/votes';
import { answerIn } from '../elections/useTranslated';
import { QuestionFacts, useCountingRules, useWinnersText } from './CountFindings';
import { Incidents } from './History';
import { useRulingText } from './ProceedingFindings';
import { Recounted, StatedOutcome, useStatedOutcome } from './StatedOutcome';

/** A partner has no boards to link to, and cannot translate rules. */
export function MeetingFindings({ votes, scale, hasBoards = true }: { votes: VoteSummary[]; scale: Scale; hasBoards?: boolean }) {
  const t = useTranslations('verify.votes');
  return (
    <>
      <ol className="stack">
        {votes.map((vote) => (
          <li key={vote.id} className="stack-tight verify-vote">
            <h3>{vote.call && hasBoards ? <Link href={`/app/elections/${vote.id}/board`}>{vote.title}</Link> : vote.title}</h3>
            <VoteFacts vote={vote} scale={scale} isAtHome={hasBoards} />
          </li>
        ))}
      </ol>
      {votes.length > 1 && <p>{t('oneByOne')}</p>}
    </>
  );
}

export function VoteFacts({ vote, scale, isAtHome }: { vote: VoteSummary; scale: Scale; isAtHome?: boolean }) {
  const t = useTranslations('verify.votes');
  const { phase, isSecret, isPrepared, amends, asAmended, isDeclared, call, voted, byProxy, paper, count, result } = vote;
  const ofCount = useTranslations('verify.count');
  const countingRules = useCountingRules()(count);
  const { plural } = useVotes(scale);
  const members = ({ voters, weight }: Members): string =>
    t(weight === voters ? 'members' : 'weighed', { voters, ...plural(weight) });
  const ofPaper = useTranslations('verify.paper');
  const needed = ({ voters, weight }: Members): string =>
    [voters > 0 && t('members', { voters }), weight > 0 && t('weight', plural(weight))].filter(Boolean).join(', ');
  const stage = phase === 'cancelled' ? 'cancelled' : !call ? 'notCalled' : phase === 'open' ? 'open' : 'uncounted';
  const origin = (): string => {
    if (amends) return t('onAmendment', { motion: amends });
    return asAmended ? t('asAmended', { motion: asAmended }) : t(isPrepared ? 'prepared' : 'floor');
  };
  const facts: [string, string | false | undefined][] = [
    [t('kind'), `${t(isSecret ? 'secret' : 'byName')}, ${origin()}`],
    [t('present'), call ? members(call.present) : false],
    [t('represented'), call?.represented.voters ? members(call.represented) : false],
    [t('ahead'), call?.ahead.voters ? members(call.ahead) : false],
    [t('quorum'), call ? needed(call.needed) && t('met', { counted: members(call.counted), needed: needed(call.needed) }) : false],
    [t('ballots'), (call !== null || voted > 0) && t('cast', { voted, byProxy, paper: paper?.counted ?? 0 })],
    [ofCount('rules.title'), result !== null && (countingRules ?? false)],
  ];
  return (
    <dl className="facts small">
      {facts.flatMap(([term, fact]) => (fact ? [<dt key={term}>{term}</dt>, <dd key={`${term}:`}>{fact}</dd>] : []))}
      {count.report && <Fingerprint term={ofCount('report')} digest={count.report} />}
      <dt>{t('result')}</dt>
      <dd>
        {result?.map((outcome) => (
          <Outcome
            key={outcome.contest}
            vote={vote.id}
            outcome={outcome}
            question={count.questions[outcome.contest]}
            scale={scale}
            hasTitle={outcome.title !== vote.title}
            translatedFor={isAtHome ? vote.id : undefined}
          />
        )) ?? t(isDeclared ? 'declared' : stage)}
        {paper?.contests.map(
          ({ contest, tellers }) => tellers && <p key={contest}>{t('tellers', { first: tellers[0], second: tellers[1] })}</p>,
        )}
        {(['unopened', 'uncounted'] as const).flatMap((kind) =>
          (paper?.[kind] ?? []).map(({ contest, ballots }) => (
            <p key={`${kind} ${contest}`}>{ofPaper(kind, { title: result?.[contest]?.title ?? vote.title, count: ballots })}</p>
          )),
        )}
        <Incidents incidents={vote.incidents} />
      </dd>
    </dl>
  );
}

/** A digest as the minutes print it, within a list of facts. */
export function Fingerprint({ term, digest }: { term: string; digest: string }) {
  return (
    <>
      <dt>{term}</dt>
      <dd className="mono verify-digest">{digest}</dd>
    </>
  );
}

interface OutcomeProps {
  vote: string;
  outcome: ContestOutcome;
  question: QuestionOutcome | undefined;
  scale: Scale;
  hasTitle: boolean;
  translatedFor: string | undefined;
}

function Outcome({ vote, outcome, question, scale, hasTitle, translatedFor }: OutcomeProps) {
  const t = useTranslations('verify');
  const { votes: write } = useVotes(outcome.isByHead ? new Scale() : scale);
  const { title, isMotion, isWithheld, options, blank, castingVote, laterVote } = outcome;
  const stated = useStatedOutcome(vote, outcome.contest);
  // The ledger itself shows a casting vote and a later round, so this does not rest on the server's word.
  const isOutcome = !stated && !castingVote && laterVote === undefined;
  const rulingText = useRulingText();
  const answers = useTranslations('vote');
  const winnersText = useWinnersText();
  const decision = (): string => {
    if (isWithheld) return t('votes.withheld');
    if (!question?.recount) return t('votes.notRecounted');
    // A casting vote or a run-off may fill the seats that this count has left open.
    return winnersText(isOutcome ? question.recount : { ...question.recount, vacant: 0 }, true);
  };
  const named = isMotion ? options.map((option) => ({ ...option, name: answerIn(answers, option.name) })) : options;
  const figure = ({ votes, against }: { votes: number; against?: number }): string =>
    against === undefined ? write(votes) : t('rules.yesNo', { yes: write(votes), no: write(against) });
  const sums = [...named, ...(blank > 0 ? [{ name: t(isMotion ? 'abstentions' : 'blank'), votes: blank }] : [])];
  return (
    <>
      {hasTitle && !isOutcome && <p>{title}:</p>}
      {stated && <StatedOutcome outcome={stated} />}
      {laterVote !== undefined && <p>{t('votes.laterVote', { title: laterVote })}</p>}
      {castingVote && <p>{t('votes.castingVote', { ruling: rulingText(castingVote) })}</p>}
      <p>
        {hasTitle && isOutcome && `${title}: `}
        <Recounted isOutcome={isOutcome}>{decision()}</Recounted>
      </p>
      {!isWithheld && <p>{sums.map((sum) => `${sum.name}: ${figure(sum)}`).join(' · ')}</p>}
      {question && <QuestionFacts question={question} translatedFor={translatedFor} />}
    </>
  );
}
