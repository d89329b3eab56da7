import { useMutation, useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { useSignOut } from '../../app/useSignOut';
import { Button } from '../../ui/Button';
import { Loaded } from '../../ui/Loaded';
import { ProblemNotice } from '../../ui/problems';
import { toast } from '../../ui/toasts';
import { Card, Entry } from './layout';
import { Moment } from './Moment';
import { endSession, sessionsQuery } from './service';
import { useDeviceName } from './useDeviceName';

export function Sessions() {
  const t = useTranslations('security.sessions');
  const nameOf = useDeviceName();
  const signOut = useSignOut();
  const query = useQuery(sessionsQuery);
  const ending = useMutation({ mutationFn: endSession, onSuccess: () => toast(t('ended')), onSettled: () => query.refetch() });
  return (
    <Card title={t('title')} lead={t('lead')}>
      {ending.error && <ProblemNotice error={ending.error} urgent />}
      <Loaded query={query} blocks={1}>
        {(sessions) => (
          <ul className="stack">
            {sessions.map(({ id, current, method, device, address, created_at, refreshed_at }) => (
              <Entry
                key={id}
                name={
                  <>
                    {nameOf(device)} {current && <span className="chip chip-open">{t('current')}</span>}
                  </>
                }
                facts={[
                  [t(`methods.${method}`), address].filter(Boolean).join(' · '),
                  created_at && <Moment of="begun" iso={created_at} />,
                  refreshed_at && <Moment of="used" iso={refreshed_at} />,
                ]}
              >
                <Button
                  aria-label={current ? t('endCurrent') : t('endOf', { name: nameOf(device) })}
                  busy={ending.isPending}
                  onClick={() => (current ? void signOut(false) : ending.mutate(id))}
                >
                  {t('end')}
                </Button>
              </Entry>
            ))}
          </ul>
        )}
      </Loaded>
    </Card>
  );
}
