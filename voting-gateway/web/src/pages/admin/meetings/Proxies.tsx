/** The proxies of a meeting or an election. The office records written ones here, and revokes any. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useDeferredValue, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { Loaded } from '../../../ui/Loaded';
import { toast } from '../../../ui/toasts';
import { ProxyWarnings } from '../../meeting/ProxyWarnings';
import { AdminProblem } from '../AdminProblem';
import { Fold } from '../fields';
import { votersQuery } from '../service';
import { fullNameOf, nameOf, type Person } from './names';
import { proxiesQuery, setProxy } from './service';

/** Members grant proxies from their own links too. */
const POLL_MS = 15_000;
/** More matches than this mean that the search is too vague. */
const MAX_MATCHES = 6;

function useSetProxy(id: string, onDone?: () => void) {
  const t = useTranslations('admin.meetings.proxies');
  const queries = useQueryClient();
  return useMutation({
    mutationFn: ({ member, holder }: { member: Person; holder: Person | null }) =>
      setProxy(id, member.label, holder?.label ?? null),
    onSuccess: (_, { member, holder }) => {
      toast(holder ? t('recorded', { member: nameOf(member), holder: nameOf(holder) }) : t('revoked', { member: nameOf(member) }));
      onDone?.();
    },
    onSettled: () => queries.invalidateQueries({ queryKey: ['voters', id] }),
  });
}

export function Proxies({ id, isChangeable = true }: { id: string; isChangeable?: boolean }) {
  const t = useTranslations('admin.meetings.proxies');
  const query = useQuery({ ...proxiesQuery(id), refetchInterval: isChangeable && POLL_MS });
  const revoking = useSetProxy(id);
  const granted = query.data?.members.flatMap((member) => (member.holder ? [{ member, holder: member.holder }] : [])) ?? [];
  return (
    <section className="stack" aria-labelledby="proxy-list">
      <h2 id="proxy-list" className="h3">
        {t('title')}
      </h2>
      {isChangeable && (
        <Fold title={t('record')} isUsed={false}>
          <WrittenProxy id={id} />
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
                  <span>{t('line', { member: nameOf(member), holder: nameOf(holder) })}</span>
                  {isChangeable && (
                    <Button
                      variant="quiet"
                      aria-label={t('revokeOf', { member: nameOf(member) })}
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
    </section>
  );
}

function WrittenProxy({ id }: { id: string }) {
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
      <Picker id={id} label={t('holder')} value={holder} other={member} onChange={setHolder} />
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

interface PickerProps {
  id: string;
  label: string;
  value: Person | null;
  /** The other party, who is not offered. */
  other: Person | null;
  onChange: (person: Person | null) => void;
}

/** Finds one person on the roll. Typing again undoes the choice. */
function Picker({ id, label, value, other, onChange }: PickerProps) {
  const t = useTranslations('admin.statutes.audience');
  const [search, setSearch] = useState('');
  const words = useDeferredValue(search.trim());
  const query = useQuery({ ...votersQuery(id, null, words), enabled: words !== '' });
  const matches = query.data?.voters.filter((voter) => voter.label !== other?.label) ?? [];
  const type = (text: string): void => {
    setSearch(text);
    onChange(null);
  };
  const choose = (person: Person): void => {
    setSearch('');
    onChange(person);
  };
  return (
    <div className="stack-tight">
      <Field
        label={label}
        type="search"
        autoComplete="off"
        value={value ? fullNameOf(value) : search}
        onChange={({ target }) => type(target.value)}
      />
      {words !== '' && value === null && (
        <Loaded query={query} blocks={1}>
          {() => (
            <div className="row">
              {matches.slice(0, MAX_MATCHES).map((voter) => (
                <Button key={voter.label} onClick={() => choose(voter)}>
                  {fullNameOf(voter)}
                </Button>
              ))}
              <p className="muted small" role="status">
                {matches.length === 0 && t('noMatch')}
                {matches.length > MAX_MATCHES && t('moreMatches')}
              </p>
            </div>
          )}
        </Loaded>
      )}
    </div>
  );
}
