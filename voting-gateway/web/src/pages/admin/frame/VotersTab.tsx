/** An election's tab Voters: the roll, late voters and proxies, and the ways to letters and paper ballots. */
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled, isDraft, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { useParams } from 'wouter';
import { ButtonLink } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { useErasedAt } from '../../erasure/service';
import { mayStrike, StrikeRequests } from '../decisions';
import { LateRequests, LateVoters } from '../LateVoters';
import { LinksDue } from '../late/LinksDue';
import { ProxyList } from '../meetings/holders/ProxyList';
import { Roll } from '../Roll';
import { RollFreeze } from '../RollFreeze';
import { TitledSection } from '../TitledSection';
import { useTurnout } from '../useTasks';
import { WhoVoted } from '../WhoVoted';
import { ElectionFrame } from './ElectionFrame';
import { VoterPages } from './VoterPages';

export default function VotersTab(): ReactNode {
  const { id = '' } = useParams();
  return (
    <ElectionFrame id={id} tab="voters">
      {(election) => <Voters election={election} />}
    </ElectionFrame>
  );
}

/** The check of the addresses reads the whole roll, and no ballot changes it. */
const followsTurnout = ({ queryKey }: { queryKey: readonly unknown[] }): boolean => queryKey[2] !== 'addresses';

function Voters({ election }: { election: Election }): ReactNode {
  const t = useTranslations();
  const { id, phase } = election;
  const queries = useQueryClient();
  const { voted } = useTurnout(election);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the roll shows who has voted, so it follows the turnout.
  useEffect(() => void queries.invalidateQueries({ queryKey: ['voters', id], predicate: followsTurnout }), [voted, id, queries]);
  if (useErasedAt(election) !== undefined) return <Notice>{t('desk.voters.erased')}</Notice>;
  const isFrozen = election.frozen_roll !== undefined;
  const takesLate = (phase === 'scheduled' || phase === 'open') && !isFrozen;
  const isChangeable = isDraft(phase) && !isFrozen;
  return (
    <div className="stack">
      <VoterPages election={election} page="roll" />
      {takesLate && <LateRequests id={id} />}
      {takesLate && <LinksDue id={id} />}
      <StrikeRequests election={election} />
      {election.proxies && !isDraft(phase) && <ProxyList id={id} isChangeable={!isOver(phase)} />}
      <TitledSection id="roll" title={t('admin.voters.rollTitle')}>
        {isChangeable && (
          <div>
            <ButtonLink to={`/app/admin/${id}/edit?step=voters`}>{t('desk.voters.add')}</ButtonLink>
          </div>
        )}
        {takesLate && <LateVoters id={id} />}
        <RollFreeze election={election} />
        {isOver(phase) && !isCancelled(phase) && <WhoVoted election={election} />}
        <Roll
          id={id}
          withVotes={!isDraft(phase) && !isCancelled(phase)}
          isChangeable={isChangeable}
          mayStrike={mayStrike(election)}
        />
      </TitledSection>
    </div>
  );
}
