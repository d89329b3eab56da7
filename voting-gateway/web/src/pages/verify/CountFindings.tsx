/** Shows how each question is counted, and what this browser's own count gave. */
import { useLocale, useTranslations } from 'use-intl';
import { FIRST_EDITION } from 'voting-sdk/audit/determinations';
import type { CountSummary, QuestionOutcome, Recount } from 'voting-sdk/audit/outcomes';
import type { Seated } from 'voting-sdk/bylaws/types';
import { useMethodTitle } from '../../i18n/methods';
import { formatList } from '../../ui/format';
import { Notice } from '../../ui/Notice';
import { OwnRules } from './OwnRules';
import { Recounted, StatedOutcome, useStatedOutcome } from './StatedOutcome';

interface CountProps {
  /** The election's id. */
  id: string;
  count: CountSummary;
  /** The id under which this server can translate the rules. A partner cannot. */
  translatedFor?: string;
}

export function CountFindings(props: CountProps) {
  const countingRules = useCountingRules()(props.count);
  const shown = props.count.questions.filter(({ rules, recount, unopened }) => rules ?? recount ?? unopened);
  return (
    <>
      {countingRules && <p>{countingRules}</p>}
      {shown.map((question) => (
        <Question key={question.contest} {...props} question={question} />
      ))}
    </>
  );
}

function Question({ id, count, question, translatedFor }: CountProps & { question: QuestionOutcome }) {
  const t = useTranslations('verify');
  const winnersText = useWinnersText();
  const { contest, title, rules, isWithheld, recount, unopened } = question;
  const stated = useStatedOutcome(id, contest);
  return (
    <div className="stack-tight">
      <h3>{title}</h3>
      {stated && <StatedOutcome outcome={stated} />}
      {isWithheld && !unopened && <p>{t('rules.withheld')}</p>}
      {count.report && !isWithheld && !recount && <p>{t('votes.notRecounted')}</p>}
      {recount && (
        <p>
          <Recounted isOutcome={!stated}>
            {winnersText(stated ? { ...recount, vacant: 0 } : recount, rules !== undefined)}
          </Recounted>
        </p>
      )}
      <QuestionFacts question={question} translatedFor={translatedFor} />
    </div>
  );
}

/** Says which counting rules apply. The earlier ones are no news until the count, or if they do not differ. */
export function useCountingRules(): (count: CountSummary) => string | null {
  const t = useTranslations('verify.count.rules');
  return ({ edition, report, isSameInAllEditions, isRecounted, questions }) => {
    if (edition !== FIRST_EDITION) return t('today');
    if (report === null || isSameInAllEditions) return null;
    return t(isRecounted && !questions.some(({ today }) => today) ? 'sameWinners' : 'earlier');
  };
}

/** Names the winners, each with their list or the name of their seat. */
const namesOf = (elected: readonly Seated[]): string =>
  elected.map(({ who: { name }, seat, list }) => ((seat ?? list) ? `${name} (${seat ?? list})` : name)).join(', ');

/** Says who or what has won. Unless it `elects`, an option may be a date or a dish, and is only a winner. */
export function useWinnersText(): (recount: Recount, elects: boolean) => string {
  const t = useTranslations('verify');
  return ({ isCarried, elected, answers, lists, vacant, awaitsTie }, elects) => {
    if (isCarried !== undefined) return t(isCarried ? 'votes.carried' : 'votes.lost');
    const parts = lists.map((list) => t('rules.seats', list));
    if (elected?.length)
      parts.push(t(elects ? 'votes.elected' : 'count.winners', { names: namesOf(elected), count: elected.length }));
    if (elects && elected?.length === 0 && lists.length === 0) parts.push(t('votes.nobody'));
    if (answers.length > 0) parts.push(t('count.answers', { names: answers.join(', '), count: answers.length }));
    if (vacant && !awaitsTie) parts.push(t('count.vacant', { count: vacant }));
    return parts.join(' · ') || t('count.noWinner');
  };
}

/** What there is to say about a question besides its winners. */
export function QuestionFacts({ question, translatedFor }: { question: QuestionOutcome; translatedFor?: string }) {
  const t = useTranslations('verify');
  const locale = useLocale();
  const titleOf = useMethodTitle();
  const winnersText = useWinnersText();
  const { contest, method, rules, recount, today, unopened, misleadingSides } = question;
  const title = method === 'yes-no' || method === 'yes-no-by-share' ? t(`rules.methods.${method}`) : titleOf(method);
  return (
    <>
      {recount?.missesQuorum && <p>{t('rules.inquorate')}</p>}
      {!!recount?.drawn.length && <p>{t('rules.drawn', { names: formatList(recount.drawn, locale) })}</p>}
      {unopened && <p>{t(`count.unopened.${unopened}`)}</p>}
      {misleadingSides && (
        <Notice tone="warning">
          <p>{t('count.sides', misleadingSides)}</p>
        </Notice>
      )}
      {today && (
        <Notice tone="warning" title={t('count.today.title')}>
          <p>{winnersText(today, rules !== undefined)}</p>
          {today.awaitsTie && <p>{t('count.today.tie')}</p>}
          <p>{t('count.today.stands')}</p>
        </Notice>
      )}
      {rules && (
        <p>
          {t('rules.method', { method: title })} {recount && t('rules.recounted')}
        </p>
      )}
      {!!rules?.length && <OwnRules sentences={rules} contest={contest} translatedFor={translatedFor} />}
    </>
  );
}
