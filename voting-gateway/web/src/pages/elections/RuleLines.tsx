import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { factsOf, hasThresholds, transfersVotes } from 'voting-sdk/ballot/form';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { useMethodTitle } from '../../i18n/methods';
import { isolate } from '../../ui/format';
import { isMotion } from './answers';
import { majorityOf, type Rule, useMajorityWords } from './majority';
import { hasOwnBallot } from './ownRules';

interface RuleLinesProps {
  contest: Contest;
  /** Also says how the votes are counted, and for how many seats. */
  withMethod?: boolean;
  /** Leaves out that a tie is decided by lot, which is usual and changes nobody's vote. */
  brief?: boolean;
}

/** Lists a contest's majority, turnout quorum and tie rules. */
export function RuleLines({ contest, withMethod, brief }: RuleLinesProps) {
  const t = useTranslations('election.rules');
  const share = useMajorityWords()(contest);
  const { method, options, thresholds, unranked, tie_order: order, motion } = contest;
  const { quorum_percent: percent, quorum_of: of, ties } = thresholds;
  // This quorum follows the ballots, even if an older program has marked it as one of weight.
  const turnout = of === 'weight' && !contest.by_head ? of : 'voters';
  const rules = rulesOf(contest);
  const names = options.map(({ name }) => name);
  const isCountedOnce = hasThresholds(method) && !rules.method;
  const fails = ties === 'fail';
  const isYesOrNo = isMotion(names);
  // Where votes are transferred, an order for ties also picks who is excluded.
  const listed = transfersVotes(method) ? 'excluded' : 'listed';
  const tie = order ? listed : !fails ? 'lot' : isYesOrNo ? 'motion' : 'nobody';
  const needs = share ? t('needs', { share, motion: String(motion || isYesOrNo) }) : motion && t('moreFor');
  const ignoresBlank = contest.allow_blank && (majorityOf(contest)?.base ?? 'cast') === 'cast';
  return (
    <ul className="muted small">
      {withMethod && <MethodLine contest={contest} />}
      {needs && (
        <li>
          {needs} {ignoresBlank && t(motion ? 'noAbstentions' : 'noBlanks')}
        </li>
      )}
      {percent > 0 && <li>{t(`quorum.${turnout}`, { percent })}</li>}
      {/* A multi-round count breaks most ties by earlier rounds. A motion's majority already says what a tie means. */}
      {((isCountedOnce && !brief) || fails || order) && !motion && !rules.ties && <li>{t(`ties.${tie}`)}</li>}
      {contest.order === 'drawn' && (order || rules.ties?.includes('listed')) && <li>{t('ties.order', { names: names.map(isolate).join(', ') })}</li>}
      {unranked === 'no-opinion' && <li>{t('noOpinion')}</li>}
    </ul>
  );
}

/** Whether "Most votes win" would be untrue, because the question requires more than that. */
const needsMoreThanMost = (contest: Rule): boolean => contest.method === 'plurality' && Boolean(contest.motion || majorityOf(contest));

/** Whether the method's title tells the truth. Those of marks and scores say who wins, which a question's own rules may change. */
export function hasTrueTitle(contest: Rule): boolean {
  const { method, conditions, limits } = rulesOf(contest);
  const { form, lists } = factsOf(contest.method);
  const isChanged = form !== 'ranking' && !lists && (hasOwnBallot(contest) || conditions || limits);
  return Boolean(method) || !(isChanged || needsMoreThanMost(contest));
}

function MethodLine({ contest }: { contest: Contest }) {
  const t = useTranslations('election');
  const title = useMethodTitle()(rulesOf(contest).method ?? contest.method);
  const { method, seats } = contest;
  const line = [hasTrueTitle(contest) && title, seats > 1 && t('seats', { count: seats })].filter(Boolean).join(', ');
  return (
    line && (
      <li>
        {line}. {factsOf(method).form === 'ranking' && t(`rules.ranks.${method === 'borda' ? 'points' : transfersVotes(method) ? 'transfers' : 'pairs'}`)}
      </li>
    )
  );
}
