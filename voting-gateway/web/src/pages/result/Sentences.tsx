import type { ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import type { ElectionResult } from 'voting-sdk/api/types';
import { inLanguage } from '../../i18n/inLanguage';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { type Account, scaleOf } from './account';
import { Explanations } from './Explanations';
import { useHands } from './hands';
import { MisleadingSides } from './MisleadingSides';
import { OtherResult } from './OtherResult';
import { partOf, type QuestionOutcome } from './outcome';
import { findingsOf, isWithheldForGroup, missesOtherQuorum } from './ownRules';
import { useSeatedName } from './useNames';
import { OtherRounds, Verdict } from './Verdict';

/** Returns a function that names winners in a sentence, as in "Elected: Ada and Bob." */
export function useWinners(): (label: 'elected' | 'answered' | 'seats', names: string[]) => string {
  const t = useTranslations('result.sentence');
  const locale = useRegion();
  return (label, names) => t('plain', { outcome: t('labelled', { label: t(label), value: formatList(names, locale) }) });
}

/** Returns a function that puts a verdict into words. A motion's has its figures, unless it `isBrief`. */
export function useSentence(isBrief = false): (account: Account) => string {
  const t = useTranslations('result.sentence');
  const locale = useRegion();
  const seatedName = useSeatedName();
  const named = useWinners();
  const hands = useHands('result');
  return (account) => {
    const { verdict, kind, options, blank, vacant_seats: vacant, unfilled_seats: unfilled } = account;
    const winners = options.filter(({ mark }) => mark === 'won');
    const names = winners.map(({ name, seat }) => (seat ? `${name} (${seat})` : name));
    switch (verdict) {
      case 'pending':
        return '';
      case 'withheld':
        if (isWithheldForGroup(account)) return t('withheldForGroup');
        return t(account.paper ? 'withheldBesidePaper' : 'withheld');
      case 'answered':
        if (account.poll) return t('labelled', { label: t('mostVotes'), value: formatList(names, locale) });
        return named('answered', names);
      case 'carried':
      case 'rejected': {
        if (isBrief) return t(verdict);
        const votes = (units = 0): string => scaleOf(account).text(units);
        const figures = hands(votes(options[0]?.votes), votes(options[1]?.votes), votes(blank));
        return `${t(verdict)} ${t('plain', { outcome: figures })}`;
      }
      case 'elected':
      case 'vacant': {
        if (kind === 'lists') {
          const people = findingsOf(account)?.seated.filter(({ list }) => list !== null) ?? [];
          return [
            winners.length > 0 ? named('seats', winners.map(({ name, seats }) => `${name} (${seats})`)) : t('nobody'),
            people.length > 0 && named('elected', people.map((one) => seatedName(account, one))),
            account.rules && unfilled > 0 && t('unfilled', { count: unfilled }),
          ]
            .filter(Boolean)
            .join(' ');
        }
        const reopened = account.without_reopening ? 0 : vacant;
        const open = vacant + unfilled - reopened;
        return [
          verdict === 'elected' ? named('elected', names) : t('nobody'),
          reopened > 0 && t('reopened', { count: reopened }),
          open > 0 && t('unfilled', { count: open }),
        ]
          .filter(Boolean)
          .join(' ');
      }
      case 'no-quorum':
        // An election's voters need not know the word "quorum".
        return t(isBrief && !missesOtherQuorum(account) ? 'tooFewVoted' : verdict);
      case 'no-votes':
        return t(verdict);
      default:
        if (account.poll) return t('tiedPoll');
        return t(`${kind === 'candidates' || kind === 'lists' ? 'candidates' : 'proposal'}.${verdict}`);
    }
  };
}

interface SentencesProps {
  /** The election's id, if this server can explain its result in the reader's language. */
  election?: string;
  accounts: Account[];
  outcomes?: QuestionOutcome[];
}

/** The posts that left the ballot when nominations closed, because they were unopposed or had no nominee. */
export function PostsWithoutVote({ posts = [] }: { posts: ElectionResult['posts_without_vote'] }): ReactNode {
  const locale = useLocale();
  if (posts.length === 0) return null;
  return (
    <ul className="stack-tight">
      {posts.map(({ title, summary }) => (
        <li key={title}>
          <div>{title}</div>
          <strong>{inLanguage(summary, locale)}</strong>
        </li>
      ))}
    </ul>
  );
}

/** The result in a sentence for each question, before any figure. */
export function Sentences({ election, accounts, outcomes }: SentencesProps) {
  // A motion's figures are in its table.
  const describe = useSentence(true);
  const decided = accounts.filter(({ verdict }) => verdict !== 'pending');
  if (decided.length === 0) return null;
  return (
    <ul className="stack-tight">
      {decided.map((account) => {
        const part = partOf(outcomes, election, account.contest);
        return (
          <li key={account.contest}>
            <div>{account.title}</div>
            {part ? (
              <Verdict part={part} account={account}>
                {describe(account)}
              </Verdict>
            ) : (
              <strong>{describe(account)}</strong>
            )}
            <MisleadingSides sides={account.misleading_sides} />
            <Explanations election={election} account={account} />
            <OtherResult account={account} />
            {part && <OtherRounds part={part} />}
          </li>
        );
      })}
    </ul>
  );
}
