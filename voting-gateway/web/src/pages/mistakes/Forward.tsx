import { useMutation } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { useLocation } from 'wouter';
import { session, useAccount } from '../../session';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { Skeleton } from '../../ui/Skeleton';

/** Signs in to the replacement with this tab's link, and returns whether that admits to it. A key admits only to its own election. */
async function takeLinkTo(electionId: string): Promise<boolean> {
  try {
    return (await session.enter({ electionId, code: session.linkCode() ?? '' })).election_id === electionId;
  } catch (error) {
    if ([401, 404].includes(problemFrom(error).status)) return false;
    throw error;
  }
}

/** Leads from a replaced election's ballot to that of its replacement. If the link is refused, the election's page offers help. */
export default function Forward({ from, to }: { from: string; to: string }) {
  const t = useTranslations('mistakes.replaced');
  const [, navigate] = useLocation();
  const account = useAccount();
  const { mutate: follow, error } = useMutation({
    mutationFn: async () => account?.election_id !== from || takeLinkTo(to),
    onSuccess: (isAdmitted) => navigate(`/app/elections/${to}${isAdmitted ? '/vote' : ''}`, { replace: true }),
  });
  useEffect(() => follow(), [follow]);
  if (!error) return <Skeleton />;
  return (
    <Page title={t('title')} narrow>
      <ProblemNotice error={error} onRetry={() => follow()} />
    </Page>
  );
}
