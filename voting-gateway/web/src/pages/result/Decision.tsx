import { useTranslations } from 'use-intl';
import type { Contest, ContestResult } from 'voting-sdk/api/types';
import { formatList, formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { useVotes } from '../../ui/votes';
import { isMotion } from '../elections/answers';
import { majorityOf } from '../elections/majority';
import { isCarried, tiedOptions } from './explain';

interface DecisionViewProps {
  contest: ContestResult;
  definition: Contest;
}

/** Explains why a contest has no winner. */
export function DecisionNotice({ contest, definition }: DecisionViewProps) {
  const t = useTranslations('result.decision');
  const locale = useRegion();
  const { decision } = contest;
  if (decision === undefined || decision === 'elected') return null;
  // A rejected motion needs no explanation beyond its figures.
  if (definition.motion) return decision === 'no_quorum' && <Notice title={t(decision, { question: 'true' })} />;
  const words = {
    names: formatList(tiedOptions(contest).map(({ name }) => name), locale),
    question: String(isMotion(definition.options.map(({ name }) => name))),
  };
  return <Notice title={t(decision, words)} />;
}

/** Shows the turnout quorum and, if it was reached, the majority. */
export function DecisionFigures({ contest, definition }: DecisionViewProps) {
  const t = useTranslations('result.decision');
  const locale = useRegion();
  const { votes } = useVotes();
  const { decision, roll, verdict } = contest;
  if (verdict === undefined || decision === undefined) return null;
  const { majority, quorum_percent: percent, quorum_of: of } = definition.thresholds;
  const turnout = (value: number): string => (of === 'weight' ? votes(value) : formatNumber(value, locale));
  const [needed, cast] = [verdict.quorum, verdict.cast].map(turnout) as [string, string];
  const isReached = definition.motion ? isCarried(contest) : decision === 'elected';
  const isJudged = definition.motion ? decision !== 'no_quorum' : isReached || decision === 'no_majority';
  const rule = t(`rules.${majority === 'most-votes' ? 'other' : majority}`);
  const whole = of === 'weight' ? roll.weight : roll.voters;
  return (
    <ul className="stack-tight">
      {percent > 0 && (
        <li>
          {t(`quorumOf.${of}`, { percent, needed, cast, roll: whole === undefined ? '–' : turnout(whole) })}{' '}
          {t(decision === 'no_quorum' ? 'missed' : 'reached')}
        </li>
      )}
      {majorityOf(definition) && isJudged && (
        <li>
          {typeof verdict.needed !== 'number'
            ? t('unreachable', { rule })
            : `${t('needed', { rule, needed: votes(verdict.needed) })} ${t(isReached ? 'reached' : 'missed')}`}
        </li>
      )}
    </ul>
  );
}
