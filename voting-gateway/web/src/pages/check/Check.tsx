/** Checks whether a ballot is recorded. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation, useSearch } from 'wouter';
import '../../styles/receipt.css';
import { problemFrom } from '../../api/problem';
import type { Receipt } from '../../api/types';
import { verifyReceipt, type CheckedReceipt } from '../../services/verifyReceipt';
import { getReceipt } from '../../services/votes';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { Skeleton } from '../../ui/Skeleton';
import { CodeForm, normalizeBallot } from './CodeForm';
import { Verdict } from './Verdict';

/** A ballot's hash or code, or a receipt from a file. */
type Lookup = { ballot: string } | { file: Receipt };

const lookUp = async (lookup: Lookup): Promise<CheckedReceipt> => verifyReceipt('file' in lookup ? lookup.file : await getReceipt(lookup.ballot));

export default function Check() {
  const t = useTranslations('check');
  const [location, navigate] = useLocation();
  const given = normalizeBallot(new URLSearchParams(useSearch()).get('ballot') ?? '');
  const [file, setFile] = useState<Receipt | null>(null);
  const lookup: Lookup | null = file ? { file } : given ? { ballot: given } : null;
  const query = useQuery({
    queryKey: ['check', file ? file.proof : given],
    queryFn: () => (lookup ? lookUp(lookup) : null),
    enabled: lookup !== null,
    retry: false,
  });

  if (lookup && query.data) {
    const again = (): void => {
      setFile(null);
      navigate(location);
    };
    return <Verdict checked={query.data} onAgain={again} />;
  }
  return (
    <Page title={t('title')} lead={t('lead')} narrow>
      {lookup && query.error && <Failure error={query.error} onRetry={() => void query.refetch()} />}
      {lookup && query.isPending ? (
        <Skeleton blocks={1} />
      ) : (
        <CodeForm
          given={given ?? ''}
          onAsk={(ballot) => {
            if (ballot === given) void query.refetch();
            else navigate(`${location}?ballot=${ballot}`);
          }}
          onFile={setFile}
        />
      )}
    </Page>
  );
}

function Failure({ error, onRetry }: { error: unknown; onRetry: () => void }) {
  const t = useTranslations('check');
  const problem = problemFrom(error);
  const isUnlisted = problem.code === 'invalid_ballot_hash' || (problem.status === 404 && problem.code !== 'unknown_chain');
  if (!isUnlisted) return <ProblemNotice error={error} onRetry={onRetry} urgent />;
  return (
    <Notice tone="warning" title={t('notListedTitle')} urgent>
      <p>{t('notListedBody')}</p>
    </Notice>
  );
}
