import { useTranslations } from 'use-intl';
import type { RequiredMajority } from 'voting-sdk/ballot/statutes';
import { formatList, formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { useVotes } from '../../ui/votes';
import { NAMED } from '../elections/majority';
import { type Account, scaleOf } from './account';

const REASONS = ['no-quorum', 'no-majority', 'tied', 'no-votes', 'nobody-qualified'] as const;

/** The verdict, if it is a reason why nothing has won. */
export const reasonIn = ({ verdict }: Account) => REASONS.find((reason) => reason === verdict);

/** Says who was tied, if that left a question without a winner. A tie between the people on a list is not between options. */
function useTiedNames(account: Account | undefined): string | undefined {
  const t = useTranslations('result.ties');
  const locale = useRegion();
  if (account?.verdict !== 'tied') return undefined;
  const isTied = (option: number): boolean => account.ties.some(({ between, ended_by: by }) => by === 'nothing' && between.includes(option));
  const names = account.options.filter(({ option }) => isTied(option)).map(({ name }) => name);
  return names.length > 0 ? t('between', { names: formatList(names, locale) }) : undefined;
}

/** Says why a round had no winner, but not what follows from that, because another round may decide. */
export function useBareReason(account: Account | undefined): string | undefined {
  const t = useTranslations('result.reasons');
  const tied = useTiedNames(account);
  if (account === undefined || account.kind === 'motion') return undefined;
  const reason = reasonIn(account);
  return tied ?? (reason && t(reason));
}

/** Adds the names that the verdict on a tie lacks. */
export function TiedNames({ account }: { account: Account }) {
  const tied = useTiedNames(account);
  return tied && <Notice title={tied} />;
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
