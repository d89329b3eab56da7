import { useTranslations } from 'use-intl';
import type { OptionAccount } from './account';

/** Returns a function that says what a question's own rules made of an option: a named seat, a substitute, or passed over. */
export function useStanding(): (option: OptionAccount) => string {
  const t = useTranslations('result.own');
  return ({ seat, substitute, passed_over: isPassedOver }) =>
    [seat, isPassedOver && t('passedOver'), substitute !== undefined && t('substitute', { number: substitute })]
      .filter(Boolean)
      .join(' · ');
}
