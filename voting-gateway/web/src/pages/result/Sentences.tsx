import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { Election, ElectionResult } from 'voting-sdk/api/types';
import { formatDecimal, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { summarize, type ContestSummary } from './summary';

/** Returns a function that puts an outcome into words. */
export function useSentence(): (summary: ContestSummary, scale: Scale) => string {
  const t = useTranslations('result.sentence');
  const locale = useRegion();
  return (summary, scale) => {
    switch (summary.kind) {
      case 'elected': {
        const { names, reopened, unfilled } = summary;
        return [
          names.length > 0 ? t('elected', { count: names.length, names: formatList(names, locale) }) : t('nobody'),
          reopened > 0 && t('reopened', { count: reopened }),
          unfilled > 0 && t('unfilled', { count: unfilled }),
        ]
          .filter(Boolean)
          .join(' ');
      }
      case 'seats':
        return t('seats', { lists: formatList(summary.lists.map(({ name, seats }) => t('list', { name, count: seats })), locale) });
      case 'motion': {
        const { carried, inFavour, against, abstentions } = summary;
        const votes = (units: number): string => formatDecimal(scale.text(units), locale);
        return t('motion', { carried: String(carried), inFavour: votes(inFavour), against: votes(against), count: abstentions / scale.one, votes: votes(abstentions) });
      }
      default:
        return t(summary.kind);
    }
  };
}

/** The result in a sentence for each question, before any figure. */
export function Sentences({ election, result }: { election: Election; result: ElectionResult }) {
  const t = useTranslations('result.sentence');
  const inFull = useSentence();
  // A motion's figures are in its table.
  const describe = (summary: ContestSummary): string =>
    summary.kind === 'motion' ? t(summary.carried ? 'carried' : 'rejected') : inFull(summary, new Scale());
  const summaries = result.contests.map((contest, place) => ({ title: contest.title, summary: summarize(contest, election.contests[place]) }));
  if (summaries.every(({ summary }) => summary === null)) return null;
  return (
    <ul className="stack-tight">
      {summaries.map(
        ({ title, summary }, place) =>
          summary && (
            <li key={place}>
              {/[?!.:…]$/.test(title) ? title : t('question', { title })} <strong>{describe(summary)}</strong>
            </li>
          ),
      )}
    </ul>
  );
}
