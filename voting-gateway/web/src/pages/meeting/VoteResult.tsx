/** A finished vote's result: for each question, one sentence and one chart. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import '../../styles/result.css';
import '../../styles/voteResult.css';
import { Section } from '../../i18n/sections';
import { isAccounted } from '../../services/results';
import { Bars } from '../../ui/Bars';
import { formatDecimal } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { Skeleton } from '../../ui/Skeleton';
import { useVotes } from '../../ui/votes';
import { answerIn } from '../elections/useTranslated';
import { type Account, decidingOf, hasTotals, type OptionAccount, scaleOf } from '../result/account';
import { TiedNames } from '../result/Decision';
import { Explanations } from '../result/Explanations';
import { lengthsOf } from '../result/lengths';
import { MisleadingSides } from '../result/MisleadingSides';
import { OtherResult } from '../result/OtherResult';
import { type Part, partOf } from '../result/outcome';
import { ReplacedElsewhere } from '../result/ReplacedElsewhere';
import { useSentence } from '../result/Sentences';
import { UnitsNote } from '../result/UnitsNote';
import { Unopened } from '../result/Unopened';
import { useCorrectedNames } from '../result/useNames';
import { useStanding } from '../result/useStanding';
import { useTerms } from '../result/useTerms';
import { Verdict } from '../result/Verdict';
import type { Meeting } from './api';
import { outcomesAround } from './business';
import { outcomeQuery } from './outcome';
import { needsSubtitles } from './titles';

interface VoteResultProps {
  /** The id of a vote that is published. */
  vote: string;
  /** Its meeting, which knows what has happened since. */
  meeting?: Meeting;
  /** Whether the page has stated the outcome of its item further up. */
  isBelowSummary?: boolean;
  /** Limits each chart to this many options, from the top. */
  mostBars?: number;
}

/** It loads its own texts, so a page needs no section for it. */
export function VoteResult({ vote, meeting, isBelowSummary, mostBars = Infinity }: VoteResultProps) {
  const query = useQuery(outcomeQuery(vote));
  return (
    <Section name="result">
      <Loaded query={query}>
        {({ election, result }) => (
          <div className="vote-results stack-wide">
            {!isAccounted(result) && <Skeleton blocks={1} />}
            {result.accounts?.map((account) => (
              <Question
                key={account.contest}
                vote={vote}
                counted={account}
                corrections={election.corrections}
                part={partOf(outcomesAround(meeting, vote) ?? result.outcomes, vote, account.contest)}
                isBelowSummary={isBelowSummary}
                isNamed={needsSubtitles(election)}
                mostBars={mostBars}
              />
            ))}
            <ReplacedElsewhere voters={result.replaced_elsewhere} />
            <UnitsNote election={election} />
          </div>
        )}
      </Loaded>
    </Section>
  );
}

interface QuestionProps {
  vote: string;
  counted: Account;
  corrections: Election['corrections'];
  part: Part | undefined;
  isBelowSummary: boolean | undefined;
  isNamed: boolean;
  mostBars: number;
}

function Question({ vote, counted, corrections, part, isBelowSummary, isNamed, mostBars }: QuestionProps) {
  const account = useCorrectedNames(corrections)(counted);
  const describe = useSentence();
  const { ruleInFull } = useTerms()(account);
  const verdict = (
    <>
      {describe(account)}
      <TiedNames account={account} />
    </>
  );
  return (
    <div className="vote-result stack">
      {isNamed && <p className="vote-result-title">{account.title}</p>}
      {part ? (
        <Verdict part={part} account={account} isBelowSummary={isBelowSummary}>
          {verdict}
        </Verdict>
      ) : (
        <div className="vote-result-sentence" role="status">
          {verdict}
        </div>
      )}
      <MisleadingSides sides={account.misleading_sides} />
      <Explanations election={vote} account={account} />
      <OtherResult account={account} />
      {account.verdict !== 'withheld' && <Chart account={account} mostBars={mostBars} />}
      <Unopened account={account} />
      <p className="vote-result-rule muted">{ruleInFull}</p>
    </div>
  );
}

function Chart({ account, mostBars }: { account: Account; mostBars: number }) {
  const t = useTranslations('result');
  const answers = useTranslations('vote');
  const locale = useRegion();
  const { votes: write } = useVotes(scaleOf(account));
  const standingOf = useStanding();
  const { title, kind, options, blank, weight } = account;
  const label = t('barsOf', { title });
  if (kind === 'motion') {
    const bars = [...options, { option: 'blank', name: t('abstentions'), votes: blank }].map(({ option, name, votes }) => ({
      id: String(option),
      label: answerIn(answers, name),
      value: write(votes),
      part: votes / Math.max(1, weight),
    }));
    return <Bars label={label} bars={bars} />;
  }
  const figureOf = (option: OptionAccount): string => {
    if (!hasTotals(account)) return write(option.votes);
    return option.left_out ? t('counts.leftOut') : formatDecimal(decidingOf(option), locale);
  };
  const lengths = lengthsOf(account);
  const bars = options.slice(0, mostBars).map((option, place) => ({
    id: String(option.option),
    label: [option.name, option.list, standingOf(option, account)].filter(Boolean).join(' · '),
    value:
      option.against !== undefined ? t('own.yesAndNo', { yes: write(option.votes), no: write(option.against) }) : figureOf(option),
    part: lengths[place] ?? 0,
  }));
  return <Bars label={label} bars={bars} />;
}
