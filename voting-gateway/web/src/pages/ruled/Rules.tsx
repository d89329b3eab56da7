import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { sentencesQuery } from '../../services/ownRules';
import { Loaded } from '../../ui/Loaded';

interface RulesProps {
  /** The election's id. */
  id: string;
  place: number;
}

/** A question's own rules in sentences. */
function RuleSentences({ id, place }: RulesProps): ReactNode {
  return (
    <Loaded query={useQuery(sentencesQuery(id, useLocale()))} blocks={1}>
      {({ contests }) => (
        <ul className="small stack-tight">
          {contests
            .find(({ contest }) => contest === place)
            ?.rules.map((sentence, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two rules may be followed by the same sentence.
              <li key={at}>{sentence}</li>
            ))}
        </ul>
      )}
    </Loaded>
  );
}

/** The rules, folded. They are fetched only for those who want to read them. */
export function FoldedRules(props: RulesProps): ReactNode {
  const t = useTranslations('ruled');
  const [isOpen, setIsOpen] = useState(false);
  return (
    <details className="more" onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>{t('rules')}</summary>
      {isOpen && <RuleSentences {...props} />}
    </details>
  );
}
