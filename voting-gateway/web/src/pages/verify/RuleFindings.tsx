/** Shows how a question with rules of its own is counted, and what this browser's own count gave. */
import { useLocale, useTranslations } from 'use-intl';
import type { RuleOutcome } from 'voting-sdk/audit/outcomes';
import type { Seated } from 'voting-sdk/bylaws/types';
import { useMethodTitle } from '../../i18n/methods';
import { formatList } from '../../ui/format';

export function RuleFindings({ outcomes, isCertified }: { outcomes: RuleOutcome[]; isCertified: boolean }) {
  const t = useTranslations('verify');
  return outcomes.map((outcome) => {
    const { contest, title, isWithheld, recount } = outcome;
    return (
      <div key={contest} className="stack-tight">
        <h3>{title}</h3>
        <RuleFacts outcome={outcome} />
        {isWithheld && <p>{t('rules.withheld')}</p>}
        {isCertified && !isWithheld && !recount && <p>{t('votes.notRecounted')}</p>}
        {recount?.elected && (
          <p>{recount.elected.length > 0 ? t('votes.elected', { names: namesOf(recount.elected) }) : t('votes.nobody')}</p>
        )}
      </div>
    );
  });
}

/** Names the winners, each with their list or the name of their seat. */
export const namesOf = (elected: readonly Seated[]): string =>
  elected.map(({ who: { name }, seat, list }) => ((seat ?? list) ? `${name} (${seat ?? list})` : name)).join(', ');

export function RuleFacts({ outcome: { method, recount } }: { outcome: RuleOutcome }) {
  const t = useTranslations('verify.rules');
  const [locale, titleOf] = [useLocale(), useMethodTitle()];
  const title = method === 'yes-no' || method === 'yes-no-by-share' ? t(`methods.${method}`) : titleOf(method);
  const { missesQuorum, lists = [], drawn = [] } = recount ?? {};
  return (
    <>
      <p>
        {t('method', { method: title })} {recount && t('recounted')}
      </p>
      {missesQuorum && <p>{t('inquorate')}</p>}
      {lists.length > 0 && <p>{lists.map((list) => t('seats', list)).join(' · ')}</p>}
      {drawn.length > 0 && <p>{t('drawn', { names: formatList(drawn, locale) })}</p>}
    </>
  );
}
