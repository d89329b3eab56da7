import { useTranslations } from 'use-intl';
import { formatDecimal, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import type { Decision } from '../meeting/business';
import { Declared } from '../meeting/Declared';
import { type Account, scaleOf } from './account';
import { Explanations } from './Explanations';
import { MisleadingSides } from './MisleadingSides';
import { OtherResult } from './OtherResult';
import { partOf, type QuestionOutcome } from './outcome';
import { findingsOf, isWithheldForGroup, missesOtherQuorum } from './ownRules';
import { useSeatedName } from './useNames';
import { Verdict } from './Verdict';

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
        return t('answered', { name: names });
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
  /** Only for a partner's count, which has no outcomes. */
  castingVotes?: Decision[];
}

/** The result in a sentence for each question, before any figure. */
export function Sentences({ election, accounts, outcomes, castingVotes = [] }: SentencesProps) {
  const ofDeclared = useTranslations('result.declared');
  const t = useTranslations('result.sentence');
  // A motion's figures are in its table.
  const describe = useSentence(true);
  const decided = accounts.filter(({ verdict }) => verdict !== 'pending');
  if (decided.length === 0) return null;
  return (
    <ul className="stack-tight">
      {decided.map((account) => {
        const part = partOf(outcomes, election, account.contest);
        const casting = castingVotes.find(({ contest }) => contest === account.contest);
        // The count calls a tied motion rejected, but with a casting vote that is not the last word.
        const isUndecided = casting && !account.options.some(({ mark }) => mark === 'won' && account.kind !== 'motion');
        return (
          <li key={account.contest}>
            {/[?!.:…]$/.test(account.title) ? account.title : t('question', { title: account.title })}{' '}
            {part ? (
              <Verdict part={part}>{describe(account)}</Verdict>
            ) : (
              <strong>{isUndecided ? ofDeclared('tie') : describe(account)}</strong>
            )}
            {casting && <Declared decision={casting} />}
            <MisleadingSides sides={account.misleading_sides} />
            <Explanations election={election} account={account} />
            <OtherResult account={account} />
          </li>
        );
      })}
    </ul>
  );
}
