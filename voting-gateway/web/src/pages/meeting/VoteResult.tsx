/** A finished vote's result: for each question, one sentence and one chart. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import '../../styles/result.css';
import '../../styles/voteResult.css';
import { currentContests } from 'voting-sdk/api/elections';
import { Scale } from 'voting-sdk/api/scale';
import type { Contest, ContestResult } from 'voting-sdk/api/types';
import { formOf } from 'voting-sdk/ballot/form';
import { Section } from '../../i18n/sections';
import { Bars } from '../../ui/Bars';
import { formatDecimal } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { useVotes } from '../../ui/votes';
import { DecisionNotice } from '../result/Decision';
import { placeOf, totalOf } from '../result/explain';
import { lengthsOf } from '../result/lengths';
import { useSentence } from '../result/Sentences';
import { summarize } from '../result/summary';
import { UnitsNote } from '../result/UnitsNote';
import { Unopened, type UnopenedBallots, unopenedIn } from '../result/Unopened';
import { useRuleName } from '../result/useRuleName';
import { outcomeQuery } from './outcome';
import { needsSubtitles } from './titles';

interface VoteResultProps {
  /** The id of a vote that is published. */
  vote: string;
  /** Limits each chart to this many options, from the top. */
  mostBars?: number;
}

/** It loads its own texts, so a page needs no section for it. */
export function VoteResult({ vote, mostBars = Infinity }: VoteResultProps) {
  const query = useQuery(outcomeQuery(vote));
  return (
    <Section name="result">
      <Loaded query={query}>
        {({ election, result }) => (
          <div className="vote-results stack-wide">
            {result.contests.map((contest, place) => (
              <Question
                // biome-ignore lint/suspicious/noArrayIndexKey: a contest is identified by its place.
                key={place}
                contest={contest}
                definition={currentContests(election)[place]}
                unopened={unopenedIn(result, place)}
                scale={Scale.of(election, contest)}
                isNamed={needsSubtitles(election)}
                mostBars={mostBars}
              />
            ))}
            <UnitsNote election={election} />
          </div>
        )}
      </Loaded>
    </Section>
  );
}

interface QuestionProps {
  contest: ContestResult;
  definition: Contest | undefined;
  unopened: UnopenedBallots | undefined;
  scale: Scale;
  isNamed: boolean;
  mostBars: number;
}

function Question({ contest, definition, unopened, scale, isNamed, mostBars }: QuestionProps) {
  const describe = useSentence();
  const ruleName = useRuleName();
  const summary = summarize(contest, definition);
  // "Nobody is elected" leaves a hall asking why.
  const givesReason = summary?.kind === 'nobody' && definition && contest.decision !== 'elected';
  return (
    <div className="vote-result stack">
      {isNamed && <p className="vote-result-title">{contest.title}</p>}
      <div className="vote-result-sentence" role="status">
        {givesReason ? <DecisionNotice contest={contest} definition={definition} /> : summary && describe(summary, scale)}
      </div>
      {!contest.withheld && <Chart contest={contest} scale={scale} isMotion={definition?.motion ?? false} mostBars={mostBars} />}
      {unopened && <Unopened contest={contest} unopened={unopened} />}
      {definition && <p className="vote-result-rule muted">{ruleName(definition)}</p>}
    </div>
  );
}

function Chart({
  contest,
  scale,
  isMotion,
  mostBars,
}: Pick<QuestionProps, 'contest' | 'scale' | 'mostBars'> & { isMotion: boolean }) {
  const t = useTranslations('result');
  const locale = useRegion();
  const { votes: write } = useVotes(scale);
  const label = t('barsOf', { title: contest.title });
  if (isMotion) {
    const answers = [...contest.options].sort((a, b) => placeOf(a) - placeOf(b));
    const bars = [...answers, { id: 'blank', name: t('abstentions'), votes: contest.blank }].map(({ id, name, votes }) => ({
      id,
      label: name,
      value: write(votes),
      part: votes / Math.max(1, contest.weight),
    }));
    return <Bars label={label} bars={bars} />;
  }
  const showsTotal =
    formOf(contest.method) === 'ranking' &&
    contest.options.some(({ total, votes }) => total !== undefined && total !== String(votes));
  const lengths = lengthsOf(contest, showsTotal);
  const bars = contest.options.slice(0, mostBars).map(({ id, name, votes, total }, place) => ({
    id,
    label: name,
    value: showsTotal ? formatDecimal(totalOf(contest, total ?? '0', scale), locale) : write(votes),
    part: lengths[place] ?? 0,
  }));
  return <Bars label={label} bars={bars} />;
}
