import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { AdminProblem } from '../../AdminProblem';
import { Differences } from '../../Differences';
import { canCall } from '../agenda';
import { putForAgainst } from '../agendaService';
import { differencesQuery, openVote, useAct } from '../service';
import { VoteDifferences } from '../VoteDifferences';
import { Confirm } from './Confirm';
import type { ItemProps } from './course';

/**
 * Calls an item's vote. It asks first if that sets early ballots aside, leaves out somebody who holds another office, or turns
 * `soleCandidate`'s election into a motion.
 */
export function PutToVote({ meeting, item, soleCandidate }: ItemProps & { soleCandidate: string | undefined }) {
  const t = useTranslations('chair');
  const answer = useTranslations('admin.statutes.motion');
  const { id } = meeting;
  const [isAsking, setIsAsking] = useState(false);
  const call = async (): Promise<unknown> => {
    const answers = { in_favour: answer('for'), against: answer('against') };
    const vote = soleCandidate === undefined ? item : await putForAgainst(id, item.id, answers);
    return openVote(id, vote.id, false);
  };
  const queries = useQueryClient();
  const [leftOut, setLeftOut] = useState<string[]>([]);
  const calling = useAct(id, async () => {
    const sentences = item.kind === 'motion' ? [] : await queries.fetchQuery(differencesQuery(id, item.id, { step: 'open' }));
    setLeftOut(sentences);
    return sentences.length > 0 ? setIsAsking(true) : call();
  });
  const isAmended = item.final_wording !== undefined;
  const lost = isAmended ? item.early_ballots : 0;
  const label = t(soleCandidate !== undefined ? 'item.forAgainst' : isAmended ? 'item.putAmended' : 'agenda.open');
  return (
    <>
      <Button
        variant="primary"
        aria-label={`${label}: ${item.title}`}
        busy={calling.isPending}
        aria-disabled={!canCall(meeting)}
        onClick={() => (lost > 0 || soleCandidate !== undefined ? setIsAsking(true) : calling.mutate())}
      >
        {label}
      </Button>
      {calling.error && <AdminProblem error={calling.error} />}
      {isAsking && (
        <Confirm id={id} title={item.title} action={t('floor.open')} run={call} onLeave={() => setIsAsking(false)}>
          {lost > 0 && <p>{t('item.setsAside', { count: lost })}</p>}
          {isAmended && <VoteDifferences meeting={id} vote={item.id} next={{ step: 'open' }} />}
          {leftOut.length > 0 && <Differences sentences={leftOut} />}
          {soleCandidate !== undefined && <p>{t('item.forAgainstBody', { name: soleCandidate })}</p>}
        </Confirm>
      )}
    </>
  );
}
