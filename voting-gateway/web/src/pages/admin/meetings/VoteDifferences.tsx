import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { AdminProblem } from '../AdminProblem';
import { Differences } from '../Differences';
import { differencesQuery, type NextVote } from './service';

/** Says how the vote that a step would call differs from the one with the id `vote`. */
export function VoteDifferences({ meeting, vote, next }: { meeting: string; vote: string; next: NextVote }) {
  const t = useTranslations('chair.vote');
  const { data, error } = useQuery(differencesQuery(meeting, vote, next));
  if (error) return <AdminProblem error={error} />;
  if (!data?.length) return null;
  return (
    <>
      <p>{t('differs')}</p>
      <Differences sentences={data} />
    </>
  );
}
