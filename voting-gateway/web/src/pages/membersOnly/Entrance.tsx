import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isKey } from 'voting-sdk/ballot/input';
import { enterWith } from 'voting-sdk/vote/enter';
import { Link, Redirect, useLocation, useParams } from 'wouter';
import { currentPath, detour } from '../../app/detour';
import { wallet } from '../../services/wallet';
import { session, useAccount } from '../../session';
import { Page } from '../../ui/Page';
import { Skeleton } from '../../ui/Skeleton';
import { CodeForm } from '../meeting/phone/CodeForm';
import { listPath } from '../nominations/addresses';
import { useHasNominations } from '../nominations/useHasNominations';
import { WayBack } from '../shortLink';

interface EntranceProps {
  /** Loads the page's election again. */
  onEntered: () => void;
  children?: ReactNode;
}

/** Stands in for the page of an election that is for members only or does not exist. Nobody can tell which. */
export default function Entrance({ onEntered, children }: EntranceProps) {
  const t = useTranslations('membersOnly.entrance');
  const { id } = useParams<{ id?: string }>();
  const [, navigate] = useLocation();
  const account = useAccount();
  const hasNominations = useHasNominations(id);
  const enter = async (secret: string): Promise<void> => {
    // A code finds its own election. A key cannot.
    const electionId = isKey(secret) ? id : undefined;
    const voter = await enterWith(wallet, electionId, secret, (code) => session.enter({ electionId, code }));
    if (voter.election_id !== id) return navigate(`/app/elections/${voter.election_id}`);
    // A sign-in empties the cache of responses after the next render.
    setTimeout(onEntered);
  };
  if (hasNominations === undefined) return <Skeleton />;
  if (hasNominations && id) return <Redirect to={listPath(id)} replace />;
  return (
    <Page title={t('title')} lead={t('lead')} narrow>
      {children}
      <WayBack />
      <CodeForm onSecret={enter} action={t('submit')} />
      <p>
        <Link href={`/vote/${id}`}>{t('lost')}</Link>
      </p>
      {!account && (
        <p>
          <Link href={detour('/app/login', currentPath())}>{t('signIn')}</Link>
        </p>
      )}
    </Page>
  );
}
