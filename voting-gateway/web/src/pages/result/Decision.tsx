import { useTranslations } from 'use-intl';
import type { RequiredMajority } from 'voting-sdk/ballot/statutes';
import { formatList, formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { useVotes } from '../../ui/votes';
import { NAMED } from '../elections/majority';
import { type Account, scaleOf } from './account';
import { missesOtherQuorum } from './ownRules';

const REASONS = ['no-quorum', 'no-majority', 'tied', 'no-votes', 'nobody-qualified'] as const;

/** The verdict, if it is a reason why nothing has won. */
export const reasonIn = ({ verdict }: Account) => REASONS.find((reason) => reason === verdict);

const tiedIn = ({ options, ties }: Account): string[] =>
  options
    .filter(({ option }) => ties.some(({ between, ended_by: by }) => by === 'nothing' && between.includes(option)))
    .map(({ name }) => name);

/** Says why a round had no winner, but not what follows from that, because another round may decide. */
export function useBareReason(account: Account | undefined): string | undefined {
  const t = useTranslations('result.reasons');
  const locale = useRegion();
  if (account === undefined || account.kind === 'motion') return undefined;
  const reason = reasonIn(account);
  const tied = tiedIn(account);
  return reason && t(reason, { count: tied.length, names: formatList(tied, locale) });
}

/** Explains why a contest has no winner. */
export function DecisionNotice({ account }: { account: Account }) {
  const t = useTranslations('result.decision');
  const locale = useRegion();
  const { kind } = account;
  const reason = reasonIn(account);
  if (reason === undefined) return null;
  const tied = tiedIn(account);
  const words = { names: formatList(tied, locale), question: String(kind === 'motion' || kind === 'answers') };
  if (reason === 'tied' && account.poll) return <Notice title={t('tied-poll', words)} />;
  // A tie between lists, or between people on one, need not be between options. The explanations name them.
  const isOfLists = reason === 'tied' && tied.length === 0 && account.rules !== undefined;
  return <Notice title={t(missesOtherQuorum(account) ? 'other-quorum' : isOfLists ? 'tied-on-lists' : reason, words)} />;
}

const NAMES = ['simple', 'two-thirds', 'absolute'] as const;
const PARTS = ['numerator', 'denominator', 'comparison', 'base'] as const;

const nameOf = (rule: RequiredMajority) => NAMES.find((name) => PARTS.every((part) => NAMED[name]?.[part] === rule[part])) ?? 'other';

/** Shows the turnout quorum and, if it settled the contest, the majority. */
export function DecisionFigures({ account }: { account: Account }) {
  const t = useTranslations('result.decision');
  const locale = useRegion();
  const { votes } = useVotes(scaleOf(account));
  const { quorum, majority, roll } = account;
  const ending = (isReached: boolean): string => t(isReached ? 'reached' : 'missed');
  const lines = [];
  if (quorum?.percent) {
    const { of, percent, needed, cast, reached } = quorum;
    const turnout = (value?: number): string => (value === undefined ? '–' : of === 'weight' ? votes(value) : formatNumber(value, locale));
    lines.push(`${t(`quorumOf.${of}`, { percent, needed: turnout(needed), cast: turnout(cast), roll: turnout(roll[of]) })} ${ending(reached)}`);
  }
  if (majority?.reached !== undefined) {
    const { needed, reached } = majority;
    const rule = t(`rules.${nameOf(majority.rule)}`);
    lines.push(needed === undefined ? t('unreachable', { rule }) : `${t('needed', { rule, needed: votes(needed) })} ${ending(reached)}`);
  }
  if (lines.length === 0) return null;
  return (
    <ul className="stack-tight">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
