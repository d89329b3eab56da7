/** Checks whether a ballot is recorded. */
import { useQuery } from '@tanstack/react-query';
import { lazy, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation, useSearch } from 'wouter';
import '../../styles/receipt.css';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Receipt } from 'voting-sdk/api/types';
import { type Fate, fateOf } from 'voting-sdk/vote/fate';
import { withTexts } from '../../i18n/sections';
import { findMissing, type MissingBallot } from '../../services/missingBallots';
import { lastReceipts } from '../../services/receipts';
import { verifyReceipt, type CheckedReceipt } from '../../services/verifyReceipt';
import { gateway } from '../../services/gateway';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { Skeleton } from '../../ui/Skeleton';
import { CodeForm, normalizeBallot } from './CodeForm';
import { Verdict } from './Verdict';

/** A ballot's hash or code, or a receipt from a file. */
type Lookup = { ballot: string } | { file: Receipt };

const MissingVerdict = lazy(() => withTexts('restore', () => import('../restore/MissingVerdict')));

/** A valid receipt shows that the ballot was recorded once. So a receipt that this browser holds is also compared with the server. */
async function findReceipt(lookup: Lookup): Promise<CheckedReceipt | MissingBallot> {
  if ('file' in lookup) return (await findMissing(lookup.file).catch(() => null)) ?? verifyReceipt(lookup.file);
  const held = lastReceipts(null, () => true).find(({ code, ballot_hash: hash }) => [normalizeBallot(code), hash].includes(lookup.ballot));
  return (held && (await findMissing(held))) ?? verifyReceipt(await gateway.receipt(lookup.ballot));
}

/** A failure to learn the fate leaves the receipt valid, and the page says that it could not ask. */
async function lookUp(lookup: Lookup): Promise<(CheckedReceipt & { fate?: Fate }) | MissingBallot> {
  const found = await findReceipt(lookup);
  if (!('check' in found) || found.check.verdict !== 'recorded') return found;
  return { ...found, fate: await gateway.status(found.check.ballotHash).then(fateOf, () => undefined) };
}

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
    // A ballot that counted a minute ago may have been replaced since.
    gcTime: 0,
  });

  if (lookup && query.data) {
    const again = (): void => {
      setFile(null);
      navigate(location);
    };
    return 'check' in query.data ? <Verdict checked={query.data} onAgain={again} /> : <MissingVerdict ballot={query.data} onAgain={again} />;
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
