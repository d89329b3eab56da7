/** Offers to repeat a finished vote, or to hold a run-off for its unfilled seats. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { formatList } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import type { Meeting, MeetingVote } from '../../meeting/api';
import { AdminProblem } from '../AdminProblem';
import { type RunOffOffer, runOffsQuery } from '../runOffService';
import { canCall } from './agenda';
import { repeatVote, useAct } from './service';
import { useWarning } from './useWarning';

/** Different rules can keep the same options. */
const distinct = (choices: RunOffOffer['choices']): RunOffOffer['choices'] =>
  choices.filter(
    ({ options }, at) => choices.findIndex((other) => JSON.stringify(other.options) === JSON.stringify(options)) === at,
  );

export function Repeat({ meeting, vote }: { meeting: Meeting; vote: MeetingVote }) {
  const t = useTranslations('chair.vote');
  const secrecy = useTranslations('chair.secrecy');
  const difference = useWarning(meeting, vote.secret && vote.id === meeting.current ? { vote: vote.id } : null)?.differs_by;
  const region = useRegion();
  const offers = useQuery(runOffsQuery(vote)).data?.contests ?? [];
  const repeating = useAct(meeting.id, (body: Parameters<typeof repeatVote>[2]) => repeatVote(meeting.id, vote.id, body));
  const state = { busy: repeating.isPending, 'aria-disabled': !canCall(meeting) };
  return (
    <>
      {difference !== undefined && <p className="small">{secrecy('ifRepeated', { count: difference })}</p>}
      <div className="row">
        {offers.flatMap(({ contest, choices }) =>
          distinct(choices).map(({ keep, options }) => (
            <Button key={`${contest} ${keep}`} {...state} onClick={() => repeating.mutate({ contest, keep })}>
              {t('runOff', { names: formatList(options, region) })}
            </Button>
          )),
        )}
        <Button variant="quiet" {...state} onClick={() => repeating.mutate({ keep: 'all' })}>
          {t('repeat')}
        </Button>
      </div>
      {repeating.error && <AdminProblem error={repeating.error} />}
    </>
  );
}
