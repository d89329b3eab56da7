/** Says how the vote that a step would call differs from the one that it is made from. */
import { useMutation, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Loaded } from '../../../ui/Loaded';
import { type Difference, Differences } from '../Differences';
import { getDifferences, type NextVote } from './service';

/** Fetches the differences. A dialog opens only once it has them, so that the chair cannot confirm a step before seeing them. */
export const useDifferences = (meeting: string, vote: string) =>
  useMutation({ mutationFn: (next: NextVote) => getDifferences(meeting, vote, next) });

export function VoteDifferences({ differences }: { differences: readonly Difference[] }): ReactNode {
  const t = useTranslations('chair.vote');
  if (differences.length === 0) return <p>{t('same')}</p>;
  return (
    <>
      <p>{t('differs')}</p>
      <Differences differences={differences} />
    </>
  );
}

/** Compares the vote on an amendment with the one on its motion. */
export function AmendmentDifferences({ meeting, motion }: { meeting: string; motion: string }): ReactNode {
  const t = useTranslations('chair.amend');
  const query = useQuery({
    queryKey: ['differences', motion],
    queryFn: () => getDifferences(meeting, motion, { step: 'amendment' }),
    gcTime: 0,
  });
  return (
    <Loaded query={query} blocks={1}>
      {(differences) => (differences.length > 0 ? <Differences differences={differences} /> : <p>{t('sameRules')}</p>)}
    </Loaded>
  );
}
