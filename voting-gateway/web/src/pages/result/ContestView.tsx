import { useId } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { CandidateResult, Contest, ContestResult } from 'voting-sdk/api/types';
import { formatDecimal, formatNumber, formatShare } from '../../ui/format';
import { Notice } from '../../ui/Notice';
import { formOf, isPartyList, usesScores } from 'voting-sdk/ballot/form';
import { ScaleContext, useVotes } from '../../ui/votes';
import { isMotion } from '../elections/answers';
import { DecisionFigures, DecisionNotice } from './Decision';
import { baseOf, placeOf, relevantTies, totalOf } from './explain';
import { lengthsOf } from './lengths';
import { Wide } from './More';
import { PairsView } from './PairsView';
import { Participation } from './Participation';
import { RoundsView } from './RoundsView';
import { TiesView } from './TiesView';
import { Unopened, type UnopenedBallots } from './Unopened';
import { useRuleName } from './useRuleName';
import { useRegion } from '../../ui/hooks';

interface ContestViewProps {
  contest: ContestResult;
  /** The contest's definition, which gives option names by index. */
  definition: Contest | undefined;
  final: boolean;
  /** The scale of its votes. */
  scale: Scale;
  /** The number of invalid ballots. */
  invalid?: number;
  unopened?: UnopenedBallots;
}

/** One question's rule, and its figures unless they are withheld. */
export function ContestView(props: ContestViewProps) {
  const t = useTranslations();
  const ruleName = useRuleName();
  const id = useId();
  const { contest, definition, unopened } = props;
  return (
    <section className="stack contest-result" aria-labelledby={id}>
      <div className="stack-tight">
        <h2 id={id}>{contest.title}</h2>
        <p className="muted small">
          {definition && ruleName(definition)}
          {contest.seats > 1 && <> · {t('election.seats', { count: contest.seats })}</>}
        </p>
        {definition && <Participation contest={contest} definition={definition} />}
      </div>
      {unopened && <Unopened contest={contest} unopened={unopened} />}
      {contest.withheld && !unopened && (
        <Notice title={t('result.withheldTitle')}>
          <p>{t('result.withheldBody', { count: contest.ballots })}</p>
        </Notice>
      )}
      <ScaleContext.Provider value={props.scale}>{!contest.withheld && <Figures {...props} id={id} />}</ScaleContext.Provider>
    </section>
  );
}

/** The table, with a bar below each name, and then how it was counted. `id` is that of the heading. */
function Figures({ contest: counted, definition, final, invalid = 0, id }: ContestViewProps & { id: string }) {
  const t = useTranslations();
  const locale = useRegion();
  const { scale, votes } = useVotes();
  const motion = definition?.motion ?? false;
  // A motion reads for, then against, whichever leads. Neither of them is a winner.
  const contest = motion ? { ...counted, options: [...counted.options].sort((a, b) => placeOf(a) - placeOf(b)) } : counted;
  const showsOutcome = final && !motion;
  const score = usesScores(contest.method);
  const ranked = formOf(contest.method) === 'ranking';
  const lists = isPartyList(contest.method);
  const votesWord = t(score ? 'result.points' : ranked ? 'result.firstPreferences' : 'result.votes');
  const base = contest.share_of;
  const ties = relevantTies(contest, definition);
  const winner = t(definition && isMotion(definition.options.map(({ name }) => name)) ? 'result.won' : 'result.elected');
  const showsTotal = final && ranked && contest.options.some((option) => option.total !== undefined && option.total !== String(option.votes));
  const lengths = lengthsOf(contest, showsTotal);
  const nameOf = (place: number): string => definition?.options[place]?.name ?? contest.options.find((option) => placeOf(option) === place)?.name ?? '';
  const markOf = (option: CandidateResult): string => (placeOf(option) === definition?.reopen ? t('result.vacant', { count: option.seats }) : winner);
  const elected = (option: CandidateResult): string =>
    lists ? t('result.seatsWon', { count: option.seats }) : option.elected ? markOf(option) : '';

  return (
    <>
      {definition && <DecisionNotice contest={contest} definition={definition} />}
      {/* A <caption> would scroll with the table. */}
      <p id={`${id}-caption`} className="muted small">
        {t(`result.${motion ? 'motionCaption' : 'caption'}${contest.weight === contest.ballots ? '' : 'Weighed'}`, {
          count: contest.ballots,
          ballots: formatNumber(contest.ballots, locale),
          blank: votes(contest.blank),
          weight: votes(contest.weight),
        })}
        {invalid > 0 && t('result.captionInvalid', { count: votes(invalid) })}
      </p>
      <div className="result-grid">
        <Wide title={t('result.tableOf', { title: contest.title })}>
          <table className="table" aria-labelledby={id} aria-describedby={`${id}-caption`}>
            <thead>
              <tr>
                <th scope="col">{t('result.option')}</th>
                <th scope="col" className="number">
                  {votesWord}
                </th>
                {base !== undefined && (
                  <th scope="col" className="number">
                    {t('result.share')}
                  </th>
                )}
                {showsTotal && (
                  <th scope="col" className="number">
                    {t('result.total')}
                  </th>
                )}
                {showsOutcome && <th scope="col">{t('result.outcome')}</th>}
              </tr>
            </thead>
            <tbody>
              {contest.options.map((option, place) => (
                <tr key={option.id} className={option.elected && !motion ? 'is-elected' : undefined}>
                  <th scope="row">
                    {option.name}
                    <span className="bar-track" aria-hidden="true">
                      <span style={{ width: `${Math.min(1, lengths[place] ?? 0) * 100}%` }} />
                    </span>
                  </th>
                  <td className="number">{votes(option.votes)}</td>
                  {base !== undefined && <td className="number">{option.share ? formatShare(option.share, locale) : '–'}</td>}
                  {showsTotal && <td className="number">{option.total ? formatDecimal(totalOf(contest, option.total, scale).replace(/\.0+$/, ''), locale) : '–'}</td>}
                  {showsOutcome && <td>{definition?.withdrawn.includes(placeOf(option)) ? t('vote.withdrawn') : elected(option) && <span className="chip chip-final">{elected(option)}</span>}</td>}
                </tr>
              ))}
              {motion && (
                <tr>
                  <th scope="row">{t('result.abstentions')}</th>
                  <td className="number">{votes(contest.blank)}</td>
                  {base !== undefined && <td className="number">–</td>}
                </tr>
              )}
            </tbody>
          </table>
        </Wide>
      </div>
      {base !== undefined && base > 0 && <ShareNote contest={contest} definition={definition} whole={base} />}
      {definition && <DecisionFigures contest={contest} definition={definition} />}
      {ties.length > 0 && <TiesView contest={contest} definition={definition} ties={ties} nameOf={nameOf} />}
      {contest.rounds.length > 1 && <RoundsView scale={lists ? new Scale() : scale} rounds={contest.rounds} nameOf={nameOf} options={definition?.options.length ?? contest.options.length} />}
      {contest.pairs && <PairsView pairs={contest.pairs} nameOf={nameOf} />}
    </>
  );
}

/** Explains the base of the shares. */
function ShareNote({ contest, definition, whole }: Omit<ContestViewProps, 'final' | 'scale'> & { whole: number }) {
  const t = useTranslations('result');
  const { votes } = useVotes();
  const { base, isWeighed } = baseOf(contest, definition);
  return <p className="muted small">{t(`shareOf.${base}`, { whole: votes(whole), weighed: String(isWeighed) })}</p>;
}
