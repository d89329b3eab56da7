/** Warns where a nominee's labels on the ballot are not those that they have agreed to. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import { wordsOfLabel } from '../../nominations/facts';
import { nominationsQuery } from '../../nominations/service';
import type { QuestionDraft } from '../model';
import { Objection } from '../Objection';
import { labelMismatches } from './nominees';

export default function UnseenLabels({ question, id }: { question: QuestionDraft; id: string }): ReactNode {
  const t = useTranslations('ownRules.labels');
  const { data: list } = useQuery(nominationsQuery({ id }));
  const mismatches = list ? labelMismatches(question, list) : [];
  const lines = mismatches.map(({ kind, name, label }) => t(kind, { name, label: wordsOfLabel(label) }));
  if (lines.length === 0) return null;
  return (
    <Notice tone="warning">
      <Objection />
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </Notice>
  );
}
