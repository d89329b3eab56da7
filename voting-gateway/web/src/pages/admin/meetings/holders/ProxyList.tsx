/** The proxies of a meeting or an election. The office records written ones here, and revokes any. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { Loaded } from '../../../../ui/Loaded';
import { toast } from '../../../../ui/toasts';
import { ProxyWarnings } from '../../../meeting/ProxyWarnings';
import { AdminProblem } from '../../AdminProblem';
import { Fold } from '../../fields';
import { TitledSection } from '../../TitledSection';
import { fullNameOf, type Person } from '../names';
import { proxiesQuery, setProxy } from '../service';
import { Picker } from './Picker';

/** Members grant proxies from their own links too. */
const POLL_MS = 15_000;

function useSetProxy(id: string, onDone?: () => void) {
  const t = useTranslations('admin.meetings.proxies');
  const queries = useQueryClient();
  return useMutation({
    mutationFn: ({ member, holder }: { member: Person; holder: Person | null }) =>
      setProxy(id, member.label, holder?.label ?? null),
    onSuccess: (_, { member, holder }) => {
      toast(
        holder
          ? t('recorded', { member: fullNameOf(member), holder: fullNameOf(holder) })
          : t('revoked', { member: fullNameOf(member) }),
      );
      onDone?.();
    },
    onSettled: () => queries.invalidateQueries({ queryKey: ['voters', id] }),
  });
}

interface ProxyListProps {
  id: string;
  isChangeable: boolean;
  /** Whether people who are not members may hold proxies. */
  withOutsiders?: boolean;
  children?: ReactNode;
}

/** Names come with their labels, because a namesake on the roll need not be in this list. */
export function ProxyList({ id, isChangeable, withOutsiders = false, children }: ProxyListProps) {
  const t = useTranslations('admin.meetings.proxies');
  const query = useQuery({ ...proxiesQuery(id), refetchInterval: isChangeable && POLL_MS });
  const revoking = useSetProxy(id);
  const granted = query.data?.members.flatMap((member) => (member.holder ? [{ member, holder: member.holder }] : [])) ?? [];
  return (
    <TitledSection id="proxy-list" title={t('title')}>
      {isChangeable && (
        <Fold title={t('record')} isUsed={false}>
          <WrittenProxy id={id} withOutsiders={withOutsiders} />
        </Fold>
      )}
      <ProxyWarnings warnings={query.data?.warnings} />
      {revoking.error && <AdminProblem error={revoking.error} />}
      <Loaded query={query} blocks={1}>
        {() =>
          granted.length === 0 ? (
            <p className="muted">{t('none')}</p>
          ) : (
            <ul className="issues">
              {granted.map(({ member, holder }) => (
                <li key={member.label}>
                  <span>{t('line', { member: fullNameOf(member), holder: fullNameOf(holder) })}</span>
                  {isChangeable && (
                    <Button
                      variant="quiet"
                      aria-label={t('revokeOf', { member: fullNameOf(member) })}
                      busy={revoking.isPending}
                      onClick={() => revoking.mutate({ member, holder: null })}
                    >
                      {t('revoke')}
                    </Button>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
      {children}
    </TitledSection>
  );
}

function WrittenProxy({ id, withOutsiders }: { id: string; withOutsiders: boolean }) {
  const t = useTranslations('admin.meetings.proxies');
  const [member, setMember] = useState<Person | null>(null);
  const [holder, setHolder] = useState<Person | null>(null);
  const recording = useSetProxy(id, () => {
    setMember(null);
    setHolder(null);
  });
  return (
    <div className="stack">
      <Picker id={id} label={t('member')} value={member} other={holder} onChange={setMember} />
      <Picker
        id={id}
        label={t(withOutsiders ? 'anyHolder' : 'holder')}
        value={holder}
        other={member}
        withOutsiders={withOutsiders}
        onChange={setHolder}
      />
      {recording.error && <AdminProblem error={recording.error} />}
      <div>
        <Button
          variant="primary"
          busy={recording.isPending}
          aria-disabled={!member || !holder}
          onClick={() => member && recording.mutate({ member, holder })}
        >
          {t('save')}
        </Button>
      </div>
    </div>
  );
}
