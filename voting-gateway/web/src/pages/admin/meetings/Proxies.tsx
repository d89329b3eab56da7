/** A meeting's proxies, with the holders that only meetings have: the chair, and people who are not members. */
import { useQuery } from '@tanstack/react-query';
import { useContext } from 'react';
import { useTranslations } from 'use-intl';
import { isOver } from 'voting-sdk/api/phases';
import { meetingQuery } from '../../meeting/api';
import { OnlyDoor } from './door/onlyDoor';
import { Declined } from './holders/Declined';
import { ProxyChair } from './holders/ProxyChair';
import { ProxyList } from './holders/ProxyList';
import { Representatives } from './holders/Representatives';

export function Proxies({ id }: { id: string }) {
  const t = useTranslations('chair.door');
  // The page around this keeps the meeting up to date.
  const { data: meeting } = useQuery({ ...meetingQuery(id), staleTime: Infinity });
  const isOnlyDoor = useContext(OnlyDoor);
  if (!meeting) return null;
  if (isOver(meeting.phase)) return <ProxyList id={id} isChangeable={false} />;
  const withOutsiders = meeting.rules?.outside_holders === true;
  return (
    <ProxyList id={id} isChangeable withOutsiders={withOutsiders}>
      {!isOnlyDoor && <Declined meeting={meeting} />}
      {!isOnlyDoor && <ProxyChair id={id} withOutsiders={withOutsiders} />}
      {withOutsiders && (isOnlyDoor ? <p className="muted">{t('addOutsider')}</p> : <Representatives meeting={meeting} />)}
    </ProxyList>
  );
}
