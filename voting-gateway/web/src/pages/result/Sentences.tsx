import type { ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import type { ElectionResult } from 'voting-sdk/api/types';
import { inLanguage } from '../../i18n/inLanguage';
import { formatDecimal, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { type Account, scaleOf } from './account';
import { Explanations } from './Explanations';
import { MisleadingSides } from './MisleadingSides';
import { OtherResult } from './OtherResult';
import { partOf, type QuestionOutcome } from './outcome';
import { findingsOf, isWithheldForGroup, missesOtherQuorum } from './ownRules';
import { useSeatedName } from './useNames';
import { OtherRounds, Verdict } from './Verdict';

/** Returns a function that puts a verdict into words. A motion's has its figures, unless it `isBrief`. */
export function useSentence(isBrief = false): (account: Account) => string {
  const t = useTranslations('result.sentence');
  const locale = useRegion();
  const seatedName = useSeatedName();
  return (account) => {
    const { verdict, kind, options, blank, vacant_seats: vacant, unfilled_seats: unfilled } = account;
    const winners = options.filter(({ mark }) => mark === 'won');
    const names = formatList(winners.map(({ name, seat }) => (seat ? `${name} (${seat})` : name)), locale);
    switch (verdict) {
      case 'pending':
        return '';
      case 'withheld':
        return t(isWithheldForGroup(account) ? 'withheldForGroup' : 'withheld');
      case 'answered':
        return t(account.poll ? 'mostVotes' : 'answered', { name: names });
      case 'carried':
      case 'rejected': {
        if (isBrief) return t(verdict);
        const scale = scaleOf(account);
        const votes = (units = 0): string => formatDecimal(scale.text(units), locale);
        const figures = { inFavour: votes(options[0]?.votes), against: votes(options[1]?.votes), votes: votes(blank) };
        return t('motion', { carried: String(verdict === 'carried'), count: blank / scale.one, ...figures });
      }
      case 'elected':
      case 'vacant':
        if (kind === 'lists') {
          const people = findingsOf(account)?.seated.filter(({ list }) => list !== null) ?? [];
          return [
            t('seats', { lists: formatList(winners.map(({ name, seats }) => t('list', { name, count: seats })), locale) }),
            people.length > 0 && t('elected', { count: people.length, names: formatList(people.map((one) => seatedName(account, one)), locale) }),
            account.rules && unfilled > 0 && t('unfilled', { count: unfilled }),
          ]
            .filter(Boolean)
            .join(' ');
        }
        return [
          verdict === 'elected' ? t('elected', { count: winners.length, names }) : t('nobody'),
          vacant > 0 && t(account.without_reopening ? 'vacant' : 'reopened', { count: vacant }),
          unfilled > 0 && t('unfilled', { count: unfilled }),
        ]
          .filter(Boolean)
          .join(' ');
      default:
        if (kind === 'candidates' || kind === 'lists') return t('nobody');
        if (verdict === 'no-votes') return t('noVotes');
        if (account.poll) return t('tiedPoll');
        if (missesOtherQuorum(account)) return t('noQuorum');
        return t(verdict === 'no-quorum' ? 'undecided' : 'rejected');
    }
  };
}

interface SentencesProps {
  /** The election's id, if this server can explain its result in the reader's language. */
  election?: string;
  accounts: Account[];
  outcomes?: QuestionOutcome[];
}

function Title({ children: title }: { children: string }): ReactNode {
  const t = useTranslations('result.sentence');
  return /[?!.:…]$/.test(title) ? title : t('question', { title });
}

/** The posts that left the ballot when nominations closed, because they were unopposed or had no nominee. */
export function PostsWithoutVote({ posts = [] }: { posts: ElectionResult['posts_without_vote'] }): ReactNode {
  const locale = useLocale();
  if (posts.length === 0) return null;
  return (
    <ul className="stack-tight">
      {posts.map(({ title, summary }) => (
        <li key={title}>
          <Title>{title}</Title> <strong>{inLanguage(summary, locale)}</strong>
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
            <Title>{account.title}</Title>{' '}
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
