import { useTranslations } from 'use-intl';
import type { Account, OptionAccount } from './account';
import { findingsOf } from './ownRules';

/** Tells a condition that an option or its list has missed from a rule that gave its seat to another, as the minutes do. */
function lacksSupport({ option, list }: OptionAccount, account: Account): boolean {
  const { passed_over: passed = [] } = findingsOf(account) ?? {};
  return passed.some(
    ({ who, reason }) => reason.kind === 'condition' && (who.option === null ? who.name === list : who.option === option),
  );
}

/** Returns a function that says what a question's own rules made of an option: a named seat, a substitute, or why it has no seat. */
export function useStanding(): (option: OptionAccount, account: Account) => string {
  const t = useTranslations('result.own');
  return (option, account) => {
    const { seat, substitute, passed_over: isPassedOver } = option;
    const whyNot = isPassedOver && t(lacksSupport(option, account) ? 'tooLittleSupport' : 'passedOver');
    return [seat, whyNot, substitute !== undefined && t('substitute', { number: substitute })].filter(Boolean).join(' · ');
  };
}
