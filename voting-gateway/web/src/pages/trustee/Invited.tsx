/** Lets an invited trustee create a key, and sends the public key automatically. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { SERVER_TRUSTEE } from 'voting-sdk/api/secrecy';
import { getTrusteeInvitation, sendTrusteeKey } from '../../services/sealing';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';
import { Fingerprint } from '../sealed/Fingerprint';
import { WeakThreshold } from '../sealed/WeakThreshold';
import type { KeeperClient } from './client';
import { useKeptKeys } from './device';
import { DeviceKeyCard } from './DeviceKey';
import type { Key } from './LoadKey';
import { MakeKey } from './MakeKey';
import { useTrusteeName } from './names';
import { Visits } from './Visits';

interface InvitedProps {
  id: string;
  /** The fragment of the invitation link. */
  code: string;
  keeper: KeeperClient;
  made: Key;
  onMade: (made: Key) => void;
}

export function Invited({ id, code, keeper, made, onMade }: InvitedProps) {
  const t = useTranslations('trustee.invited');
  const nameOf = useTrusteeName();
  const kept = useKeptKeys();
  const queries = useQueryClient();
  const queryKey = ['invitation', id, code];
  const invitation = useQuery({ queryKey, queryFn: () => getTrusteeInvitation(id, code), retry: false });
  const sending = useMutation({
    mutationFn: (publicKey: string) => sendTrusteeKey(id, code, publicKey),
    onSuccess: (answer) => queries.setQueryData(queryKey, answer),
  });
  if (invitation.error && problemFrom(invitation.error).code === 'unknown_trustee_link') {
    return (
      <Notice tone="warning" title={t('unknownTitle')}>
        <p>{t('unknownBody')}</p>
      </Notice>
    );
  }
  return (
    <Loaded query={invitation}>
      {({ name, title, created_by: office, trustees, threshold, key }) =>
        key === undefined ? (
          <div className="stack-wide">
            <div className="stack">
              <p>{t('asked', { name, office, title })}</p>
              <p>{t('what', { threshold, count: trustees.length })}</p>
              <WeakThreshold threshold={threshold} trustees={trustees.map((name) => ({ name }))} />
              <p>
                {t('who', { names: trustees.map(nameOf).join(', ') })} {trustees.includes(SERVER_TRUSTEE) && t('server')}
              </p>
              <Visits id={id} />
            </div>
            {sending.error ? (
              <ProblemNotice error={sending.error} onRetry={() => sending.variables && sending.mutate(sending.variables)} urgent />
            ) : sending.isPending ? (
              <p role="status">{t('sending')}</p>
            ) : (
              <MakeKey keeper={keeper} title={title} made={made} onMade={onMade} onSafe={({ publicKey }) => sending.mutate(publicKey)} />
            )}
          </div>
        ) : (
          <div className="stack-wide">
            <Notice tone="success" title={t('thanks', { name })}>
              <p>{t(kept.includes(key) ? 'later' : 'laterWithFile')}</p>
              <p>
                {t('fingerprint')} <Fingerprint of={key} />
              </p>
            </Notice>
            <Visits id={id} />
            {kept.includes(key) && <DeviceKeyCard publicKey={key} />}
          </div>
        )
      }
    </Loaded>
  );
}
