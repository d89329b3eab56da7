import type { ComponentProps, ReactNode } from 'react';
import { Paper } from '../vote/Paper';
import { correctedName } from './words';

/** The voter's choices under the names that the ballot showed. The notice below them quotes the originals. */
export default function CorrectedPaper({ election, ...props }: ComponentProps<typeof Paper>): ReactNode {
  const contests = election.contests.map((contest, place) => ({
    ...contest,
    options: contest.options.map((one, at) => {
      const own = election.corrections?.filter(({ question, option }) => question === place && option === at) ?? [];
      return { ...one, name: correctedName(one.name, own) ?? one.name };
    }),
  }));
  return <Paper election={{ ...election, contests }} {...props} />;
}
