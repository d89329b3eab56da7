/** A trustee's page for one election or meeting: ceremony, backup check, mixing and decryption. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useCallback, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import '../../styles/elections.css';
import '../../styles/receipt.css';
import { problemFrom } from 'voting-sdk/api/problem';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { Agreed } from './Agreed';
import { BackupCard } from './BackupCard';
import { CeremonyCard } from './CeremonyCard';
import { DecryptCard } from './DecryptCard';
import { ElectionFacts } from './ElectionFacts';
import { ErasedNotice } from './ErasedNotice';
import { type KeeperClient, useKeeper } from './client';
import { useKeptKeys } from './device';
import { DeviceKeyCard } from './DeviceKey';
import { Invited } from './Invited';
import { LoadKey, type Key } from './LoadKey';
import { MeetingCard } from './MeetingCard';
import { ceremonyQuery, followedElection, keyUseQuery } from './queries';
import { ResultCheck, useComparison, VoteChecks } from './ResultCheck';
import type { CeremonyStatus } from './tasks';

export default function Trustee() {
  const { id = '' } = useParams();
  const t = useTranslations('trustee');
  const [key, setKey] = useState<Key>(null);
  // An invitation link has its code in the fragment. Later links may have the election's pass there.
  const [code] = useState(() => (location.hash.startsWith('#pass=') ? '' : location.hash.slice(1)));
  const keeper = useKeeper(useCallback(() => setKey(null), []));
  const ceremony = useQuery({ ...ceremonyQuery(id, keeper, key?.publicKey), placeholderData: keepPreviousData });
  const problem = ceremony.error ? problemFrom(ceremony.error) : null;
  const isEarly = problem?.code === 'wrong_phase';
  const isInvited = isEarly && code !== '';
  const title = ceremony.data ? t('title', { title: ceremony.data.status.definition.title }) : t('fallbackTitle');
  return (
    <Page title={title} lead={isInvited ? undefined : t('lead')} guide="trustee">
      {problem?.code === 'ceremony_lie' ? (
        <Notice tone="danger" title={t('ceremony.title')} urgent>
          <p>{t('ceremony.failed', { reason: problem.detail })}</p>
        </Notice>
      ) : isInvited ? (
        <Invited id={id} code={code} keeper={keeper} made={key} onMade={setKey} />
      ) : isEarly ? (
        <Notice title={t('ceremony.title')}>
          <p>{t('ceremony.notBegun')}</p>
        </Notice>
      ) : (
        <Loaded query={ceremony}>
          {({ status, publicKey }) => (
            <Workspace
              id={id}
              // Until the query catches up with a change of key, its status is that of the previous one.
              status={key && publicKey === key.publicKey ? status : { ...status, number: null, isProved: false }}
              keeper={keeper}
              publicKey={key}
              onKey={setKey}
              onStepSent={() => void ceremony.refetch()}
            />
          )}
        </Loaded>
      )}
    </Page>
  );
}

interface WorkspaceProps {
  id: string;
  status: CeremonyStatus;
  keeper: KeeperClient;
  publicKey: Key;
  onKey: (key: Key) => void;
  onStepSent: () => void;
}

function Workspace({ id, status, keeper, publicKey, onKey, onStepSent }: WorkspaceProps) {
  const election = useQuery(followedElection(id)).data;
  const keyUse = useQuery(keyUseQuery(id)).data;
  const t = useTranslations('trusteeKeys');
  const kept = useKeptKeys();
  const comparison = useComparison(election, keeper);
  const isDone = status.phase === 'done';
  const isTrustee = status.number !== null;
  const mayDecrypt = isTrustee && !status.trouble && isDone;
  const isMeeting = status.statutes.quorum !== undefined;
  const isFinished = ['tallied', 'published', 'cancelled'].includes(election?.phase ?? '');
  const decryption = <DecryptCard election={election} status={status} keeper={keeper} />;
  if (keyUse?.erased_at) return <ErasedNotice trustees={status.definition.sealing?.trustees ?? []} sharedKeys={keyUse.shared_keys} />;
  return (
    <div className="two-columns">
      <div className="stack-wide">
        {isMeeting ? isDone && election && <VoteChecks id={id} keeper={keeper} /> : <ResultCheck title={status.definition.title} comparison={comparison} />}
        <LoadKey status={status} keeper={keeper} publicKey={publicKey} onKey={onKey} />
        {isTrustee && !status.trouble && !isDone && <CeremonyCard id={id} status={status} onStepSent={onStepSent} />}
        {mayDecrypt && !isMeeting && comparison.data?.kind !== 'otherResult' && (status.isShared && !isFinished ? <Agreed subject={status}>{decryption}</Agreed> : decryption)}
        {mayDecrypt && isMeeting && publicKey && <MeetingCard status={status} keeper={keeper} publicKey={publicKey.publicKey} />}
        {isTrustee && publicKey && kept.includes(publicKey.publicKey) && <DeviceKeyCard publicKey={publicKey.publicKey} />}
        {publicKey && keyUse?.shared_keys.includes(publicKey.publicKey) && <p className="small muted">{t('shared')}</p>}
        {isDone && <BackupCard keeper={keeper} />}
      </div>
      <aside className="stack">
        <ElectionFacts status={status} election={election} />
      </aside>
    </div>
  );
}
