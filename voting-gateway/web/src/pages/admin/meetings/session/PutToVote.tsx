import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { AdminProblem } from '../../AdminProblem';
import { type Difference, Differences } from '../../Differences';
import { canCall } from '../agenda';
import { putForAgainst } from '../agendaService';
import { getDifferences, openVote, useAct } from '../service';
import { Confirm } from './Confirm';
import type { ItemProps } from './course';

/**
 * Calls an item's vote. It asks first if that sets early ballots aside, turns `soleCandidate`'s election into a motion, or differs
 * from what was announced, say because somebody holds another office by now.
 */
export function PutToVote({ meeting, item, soleCandidate }: ItemProps & { soleCandidate: string | undefined }) {
  const t = useTranslations('chair');
  const answer = useTranslations('admin.statutes.motion');
  const { id } = meeting;
  const isAmended = item.final_wording !== undefined;
  const lost = isAmended ? item.early_ballots : 0;
  /** What the chair is asked to confirm. Null while there is no question. */
  const [differences, setDifferences] = useState<Difference[] | null>(null);
  const call = async (): Promise<unknown> => {
    const answers = { in_favour: answer('for'), against: answer('against') };
    const vote = soleCandidate === undefined ? item : await putForAgainst(id, item.id, answers);
    return openVote(id, vote.id, false);
  };
  const calling = useAct(id, async () => {
    const isAsAnnounced = item.kind === 'motion' && !isAmended;
    const found = isAsAnnounced ? [] : await getDifferences(id, item.id, { step: 'open' });
    if (found.length > 0 || lost > 0 || soleCandidate !== undefined) setDifferences(found);
    else await call();
  });
  const label = t(soleCandidate !== undefined ? 'item.forAgainst' : isAmended ? 'item.putAmended' : 'agenda.open');
  return (
    <>
      <Button
        variant="primary"
        aria-label={`${label}: ${item.title}`}
        busy={calling.isPending}
        aria-disabled={!canCall(meeting)}
        onClick={() => calling.mutate()}
      >
        {label}
      </Button>
      {calling.error && <AdminProblem error={calling.error} />}
      {differences && (
        <Confirm id={id} title={item.title} action={t('floor.open')} run={call} onLeave={() => setDifferences(null)}>
          {lost > 0 && <p>{t('item.setsAside', { count: lost })}</p>}
          {differences.length > 0 && <Differences differences={differences} />}
          {soleCandidate !== undefined && <p>{t('item.forAgainstBody', { name: soleCandidate })}</p>}
        </Confirm>
      )}
    </>
  );
}
