/** The office's page for the nominations of an election or a meeting. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Redirect, useParams } from 'wouter';
import { Loaded } from '../../../ui/Loaded';
import { AccessContext, type NominationList, nominationsQuery } from '../../nominations/service';
import { ElectionFrame } from '../frame/ElectionFrame';
import { focusOn } from './Asking';
import { CallForm } from './CallForm';
import { Progress } from './Progress';
import { canCall, officePath } from './summary';

/** Members act in the background. */
const POLL_MS = 10_000;

export default function Office(): ReactNode {
  const { id = '' } = useParams();
  const access = useMemo(() => ({ id }), [id]);
  const query = useQuery({
    ...nominationsQuery(access),
    refetchInterval: ({ state }) => (state.data ? POLL_MS : false),
    staleTime: 0,
  });
  return (
    <ElectionFrame id={id} tab="ballot" hasOwnAction={query.data?.stage !== 'closed'} servesMeetings>
      {(election) => (
        <AccessContext value={access}>
          <Loaded query={query}>{(list) => <Body election={election} list={list} />}</Loaded>
        </AccessContext>
      )}
    </ElectionFrame>
  );
}

function Body({ election, list }: { election: Election; list: NominationList | null }): ReactNode {
  const t = useTranslations('nominations');
  const [isChanging, setIsChanging] = useState(false);
  const leave = (): void => {
    setIsChanging(false);
    focusOn('nominations');
  };
  // A meeting has one call for all its votes.
  if (election.meeting && election.meeting !== election.id) return <Redirect to={officePath(election.meeting)} replace />;
  if (list === null)
    return canCall(election) ? <CallForm election={election} onLeave={leave} /> : <p className="empty">{t('tooLate')}</p>;
  if (isChanging && list.stage !== 'closed') return <CallForm election={election} stored={list.call} onLeave={leave} />;
  return <Progress list={list} onChange={() => setIsChanging(true)} />;
}
