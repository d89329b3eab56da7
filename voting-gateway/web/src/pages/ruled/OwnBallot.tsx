/** The instructions and the inputs of a ballot that a question's own rules have changed. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { usesScores } from 'voting-sdk/ballot/form';
import { isYesNo, rulesOf } from 'voting-sdk/bylaws/cells';
import { MarkOptions } from '../vote/MarkOptions';
import type { OptionsProps } from '../vote/optionsProps';
import { ScoreOptions } from '../vote/ScoreOptions';
import type { Draft } from '../vote/selection';
import { GroupedOptions, StrikeOptions } from './Lists';
import { isLimited, pointsLeft, yesVotes } from './marking';
import { PointOptions } from './PointOptions';
import { YesNoOptions } from './YesNoOptions';

/** How to fill it in, the main sentence first. `usual` is what the question would say without rules. */
function useSentences(contest: Contest, usual = ''): (string | false)[] {
  const t = useTranslations('ruled');
  const rules = rulesOf(contest);
  const { min, max, max_score: most } = contest;
  const total = rules.total_points;
  if (rules.ballot === 'strike-outs') return [t('lists.howToStrike')];
  const sentences = isYesNo(rules)
    ? [t('yesNo.how'), isLimited(contest) && t('yesNo.most', { max }), min > 1 && t('yesNo.least', { min })]
    : total === undefined
      ? [usual]
      : [
          t('points.how', { total }),
          most < total && t('points.most', { max: most }),
          isLimited(contest) && t('points.mostPeople', { max }),
        ];
  return [...sentences, rules.ballot === 'people' && t('lists.alsoForList')];
}

/** If it `isBrief`, it is only the main sentence, because `OwnOptions` has the others below the names. */
export function Instruction({ contest, usual, isBrief }: { contest: Contest; usual: string; isBrief?: boolean }): ReactNode {
  const sentences = useSentences(contest, usual);
  return isBrief ? sentences[0] : sentences.filter(Boolean).join(' ');
}

/** What the voter has left. If the window has room, it stays in view while they scroll through many names. */
function Remainder({ contest, draft }: { contest: Contest; draft: Draft }): ReactNode {
  const t = useTranslations('ruled');
  const base = useTranslations('vote');
  const rules = rulesOf(contest);
  const { max, method } = contest;
  const total = rules.total_points;
  const marks = rules.ballot === 'people' && !usesScores(method) && max > 1 && base('chosen', { count: draft.marks.length, max });
  const yes = isYesNo(rules) && isLimited(contest) && t('yesNo.given', { count: yesVotes(contest, draft), max });
  const text = total === undefined ? yes || marks : t('points.left', { left: pointsLeft(contest, draft), total });
  return (
    text && (
      <p className="remainder" style={{ maxWidth: 'none', padding: 'var(--s8) var(--s16)', background: 'var(--sunken)' }}>
        <strong>{text}</strong>
      </p>
    )
  );
}

export function OwnOptions(props: OptionsProps): ReactNode {
  const { contest, draft } = props;
  const rules = rulesOf(contest);
  const further = useSentences(contest).slice(1).filter(Boolean).join(' ');
  if (rules.ballot === 'strike-outs') return <StrikeOptions {...props} />;
  const scores = rules.total_points === undefined ? ScoreOptions : PointOptions;
  const Options = isYesNo(rules) ? YesNoOptions : usesScores(contest.method) ? scores : MarkOptions;
  return (
    <>
      <Remainder contest={contest} draft={draft} />
      {rules.ballot === 'people' ? <GroupedOptions {...props} Options={Options} /> : <Options {...props} />}
      {further && <p>{further}</p>}
    </>
  );
}
