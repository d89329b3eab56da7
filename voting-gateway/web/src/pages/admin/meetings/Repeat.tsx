/** Offers to repeat a finished vote, or to hold a run-off for its unfilled seats. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { formatList } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import type { Meeting, MeetingVote } from '../../meeting/api';
import { itemOfVote } from '../../meeting/business';
import { AdminProblem } from '../AdminProblem';
import { type RunOffOffer, runOffsQuery } from '../runOffService';
import { canCall } from './agenda';
import { EarlyBallots, earlyBallotsIn } from './EarlyBallots';
import { repeatVote } from './service';
import { castingsOn } from './session/Casting';
import { Confirm } from './session/Confirm';
import { useWarning } from './useWarning';
import { useDifferences, VoteDifferences } from './VoteDifferences';

type Request = Parameters<typeof repeatVote>[2];

/** Different rules can keep the same options. */
const distinct = (choices: RunOffOffer['choices']): RunOffOffer['choices'] =>
  choices.filter(
    ({ options }, at) => choices.findIndex((other) => JSON.stringify(other.options) === JSON.stringify(options)) === at,
  );

export function Repeat({ meeting, vote }: { meeting: Meeting; vote: MeetingVote }) {
  const t = useTranslations('chair.vote');
  const floor = useTranslations('chair.floor');
  const secrecy = useTranslations('chair.secrecy');
  const difference = useWarning(meeting, vote.secret && vote.id === meeting.current ? { vote: vote.id } : null)?.differs_by;
  const region = useRegion();
  const { given } = castingsOn(meeting, vote);
  const castingVotes = given.map(({ number }) => number);
  const offered = useQuery(runOffsQuery(vote, castingVotes));
  const offers = offered.data?.contests ?? [];
  const asking = useDifferences(meeting.id, vote.id);
  const [asked, setAsked] = useState<{ label: string; request: Request } | null>(null);
  const early = earlyBallotsIn(meeting, vote);
  const ask = (label: string, request: Request): void => {
    setAsked({ label, request });
    asking.mutate({ step: 'repeat', ...request });
  };
  const offer = (label: string, request: Request, variant: 'secondary' | 'quiet') => (
    <Button
      key={`${request.contest} ${request.keep}`}
      variant={variant}
      aria-disabled={!canCall(meeting)}
      busy={asking.isPending}
      onClick={() => ask(label, request)}
    >
      {label}
    </Button>
  );
  // A casting vote has settled its question, except for the seats that are still open.
  const isSettled = castingVotes.length > 0 && itemOfVote(meeting, vote.id)?.kind !== 'ballot';
  // Without the offers, there is no telling whether the next round would be a repeat or a run-off.
  if (offered.isLoadingError) return <AdminProblem error={offered.error} onRetry={() => void offered.refetch()} />;
  if (offered.isLoading || (isSettled && offers.length === 0)) return null;
  return (
    <>
      {difference !== undefined && <p className="small">{secrecy('ifRepeated', { count: difference })}</p>}
      <div className="row">
        {offers.flatMap(({ contest, choices }) =>
          distinct(choices).map(({ keep, options }) =>
            offer(t('runOff', { names: formatList(options, region) }), { contest, keep }, 'secondary'),
          ),
        )}
        {/* While a run-off is on offer, the server would take this for one. */}
        {offers.length === 0 && offer(t('repeat'), { keep: 'all' }, 'quiet')}
      </div>
      {asking.error && <AdminProblem error={asking.error} />}
      {asked && asking.data && (
        <Confirm
          id={meeting.id}
          title={asked.label}
          action={floor('open')}
          run={() => repeatVote(meeting.id, vote.id, asked.request, early)}
          onLeave={() => setAsked(null)}
        >
          <EarlyBallots count={early} vote={vote} />
          <VoteDifferences differences={asking.data} />
        </Confirm>
      )}
    </>
  );
}
