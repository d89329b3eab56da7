/** Why a question with its own rules ended as it did, in the gateway's sentences. */
import { useQuery } from '@tanstack/react-query';
import { useLocale } from 'use-intl';
import { sentencesQuery } from '../../services/ownRules';
import type { Account } from './account';

interface Explained {
  sentences: string[];
  language: string;
}

/**
 * Returns a function that explains a question in the reader's language. The account's English stands in until that has loaded, and
 * without an election to ask about, as on a partner's server.
 */
export function useExplanations(election: string | undefined, accounts: readonly Account[]): (account: Account) => Explained {
  const language = useLocale();
  const enabled = election !== undefined && accounts.some(({ explanations }) => explanations?.length);
  const { data } = useQuery({ ...sentencesQuery(election ?? '', language, true), enabled });
  return ({ contest, explanations = [] }) => {
    const own = data?.contests.find((one) => one.contest === contest)?.explanations ?? [];
    return own.length > 0 && explanations.length > 0 ? { sentences: own, language } : { sentences: explanations, language: 'en' };
  };
}

interface ExplanationsProps {
  /** The election's id. */
  election: string | undefined;
  account: Account;
}

export const Explanations = (props: ExplanationsProps) => (props.account.explanations?.length ? <Lines {...props} /> : null);

function Lines({ election, account }: ExplanationsProps) {
  const { sentences, language } = useExplanations(election, [account])(account);
  return (
    <ul className="small" lang={language} style={{ listStyle: 'disc', paddingLeft: '1.2em', textAlign: 'left' }}>
      {sentences.map((sentence, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two ties may read alike.
        <li key={at}>{sentence}</li>
      ))}
    </ul>
  );
}
