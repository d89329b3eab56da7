import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import type { Seated } from 'voting-sdk/bylaws/types';
import { type Account, correctedName, nameIn } from './account';

/**
 * Returns a function that gives an account's options their corrected names, as mails and minutes do. A name that is `translated` stays
 * so, because only the original is corrected.
 */
export function useCorrectedNames(corrections: Election['corrections']): (account: Account, translated?: Account) => Account {
  const t = useTranslations('result.own');
  return (account, translated = account) => {
    const options = translated.options.map((one) => {
      const original = nameIn(account, one.option);
      const corrected = correctedName(corrections, account.contest, one.option) ?? original;
      if (corrected === original || one.name !== original) return one;
      return { ...one, name: t('corrected', { new: corrected, old: original }) };
    });
    return { ...translated, options };
  };
}

/** Returns a function that names somebody on a closed list, with the newest correction of their name. */
export function usePersonName(): (account: Account, original: string) => string {
  const t = useTranslations('result.own');
  return ({ corrected_people: people = [] }, original) => {
    const person = people.find((one) => one.original === original);
    return person ? t('corrected', { new: person.corrected, old: original }) : original;
  };
}

/** Returns a function that names a winner or a substitute, with their seat if it has a name. The people on a closed list are no options. */
export function useSeatedName(): (account: Account, seated: Seated) => string {
  const personName = usePersonName();
  return (account, { who, seat }) => {
    const name = who.option === null || account.kind === 'lists' ? personName(account, who.name) : nameIn(account, who.option);
    return seat === null ? name : `${name} (${seat})`;
  };
}
