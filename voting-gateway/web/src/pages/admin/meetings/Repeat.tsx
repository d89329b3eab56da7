/** Offers to repeat a finished vote, or to hold a run-off for its unfilled seats. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { formatList } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import type { Meeting, MeetingVote } from '../../meeting/api';
import { type RunOffOffer, runOffsQuery } from '../runOffService';
import { canCall } from './agenda';
import { EarlyBallots, earlyBallotsIn } from './EarlyBallots';
import { repeatVote } from './service';
import { Confirm } from './session/Confirm';
import { useWarning } from './useWarning';
import { VoteDifferences } from './VoteDifferences';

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
  const offers = useQuery(runOffsQuery(vote)).data?.contests ?? [];
  const [asked, setAsked] = useState<{ label: string; request: Request } | null>(null);
  const early = earlyBallotsIn(meeting, vote);
  const offer = (label: string, request: Request) => ({
    'aria-disabled': !canCall(meeting),
    onClick: () => setAsked({ label, request }),
    children: label,
  });
  return (
    <>
      {difference !== undefined && <p className="small">{secrecy('ifRepeated', { count: difference })}</p>}
      <div className="row">
        {offers.flatMap(({ contest, choices }) =>
          distinct(choices).map(({ keep, options }) => (
            <Button key={`${contest} ${keep}`} {...offer(t('runOff', { names: formatList(options, region) }), { contest, keep })} />
          )),
        )}
        <Button variant="quiet" {...offer(t('repeat'), { keep: 'all' })} />
      </div>
      {asked && (
        <Confirm
          id={meeting.id}
          title={asked.label}
          action={floor('open')}
          run={() => repeatVote(meeting.id, vote.id, asked.request, early)}
          onLeave={() => setAsked(null)}
        >
          <EarlyBallots count={early} vote={vote} />
          <VoteDifferences meeting={meeting.id} vote={vote.id} next={{ step: 'repeat', ...asked.request }} />
        </Confirm>
      )}
    </>
  );
}
