import type { ReactNode } from 'react';
import { useLocale } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { inLanguage } from '../../i18n/inLanguage';

export type Difference = Schemas['VoteDifference'];

/** A sentence of the server's in the reader's language, or else in English. */
export function Translated({ message, translations }: { message: string; translations?: Record<string, string> }): ReactNode {
  const locale = useLocale();
  const { en: english = message, ...others } = translations ?? {};
  return inLanguage(others, locale) ?? <span lang="en">{english}</span>;
}

/** Lists how a new vote differs from the one that it is made from. */
export function Differences({ differences }: { differences: readonly Difference[] }): ReactNode {
  return (
    <ul className="stack-tight" style={{ listStyle: 'disc', paddingInlineStart: 'var(--s24)' }}>
      {differences.map((difference) => (
        <li key={difference.message}>
          <Translated {...difference} />
        </li>
      ))}
    </ul>
  );
}
