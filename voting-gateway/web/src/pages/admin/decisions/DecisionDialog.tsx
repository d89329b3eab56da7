import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Button } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { Notice } from '../../../ui/Notice';
import { toast } from '../../../ui/toasts';
import { hasTrustees } from '../../sealed/sealing';
import { ActionDialog } from '../ActionDialog';
import { AdminProblem } from '../AdminProblem';
import { UnansweredWithdrawals } from '../UnansweredWithdrawals';
import { declareRollFinal, openStrikesQuery, tieQuery } from './service';
import { TieDialog } from './TieDialog';

interface DecisionDialogProps {
  decision: 'finalRoll' | 'tie';
  election: Election;
  onLeave: () => void;
}

/** Asks for the decision that a count is waiting for. */
export default function DecisionDialog({ decision, election, onLeave }: DecisionDialogProps): ReactNode {
  const t = useTranslations('decisions');
  const queries = useQueryClient();
  const refresh = (): void => void queries.invalidateQueries();
  const onDone = (): void => {
    onLeave();
    toast(t(`${decision}.done`));
    refresh();
  };
  const Ask = decision === 'tie' ? Tie : FinalRoll;
  return <Ask election={election} onDone={onDone} onFailed={refresh} onLeave={onLeave} />;
}

interface AskProps {
  election: Election;
  onDone: () => void;
  onFailed: () => void;
  onLeave: () => void;
}

function FinalRoll({ election, ...dialog }: AskProps): ReactNode {
  const t = useTranslations('decisions.finalRoll');
  const { id, struck, roll_size: roll } = election;
  const open = useQuery(openStrikesQuery(id)).data?.length ?? 0;
  return (
    <ActionDialog {...dialog} title={t('title')} action={t('action')} run={() => declareRollFinal(id)}>
      <p>{t('figures', { struck: struck?.voters ?? 0, roll })}</p>
      <p>{t('body')}</p>
      {hasTrustees(election) && <p>{t('trustees')}</p>}
      {open > 0 && <Notice tone="warning">{t('open', { count: open })}</Notice>}
      <UnansweredWithdrawals id={id} />
    </ActionDialog>
  );
}

/** It stays open if the count goes on to another tie. Otherwise the page would look as if the decision had been lost. */
function Tie({ election: { id }, onDone, ...dialog }: AskProps): ReactNode {
  const t = useTranslations();
  const queries = useQueryClient();
  const query = tieQuery(id, useLocale());
  const { data, error } = useQuery(query);
  const [decided, setDecided] = useState<'just now' | 'earlier'>();
  const goOn = async (): Promise<void> => {
    setDecided('just now');
    await queries.resetQueries({ queryKey: query.queryKey });
    if (queries.getQueryData(query.queryKey)?.tie) setDecided('earlier');
    else onDone();
  };
  // The key drops what was picked if somebody else has moved the count on to another tie.
  if (data?.tie)
    return (
      <TieDialog
        key={JSON.stringify(data.tie)}
        id={id}
        tie={data.tie}
        isFurther={decided !== undefined}
        onDone={() => void goOn()}
        {...dialog}
      />
    );
  if (decided === 'just now' || (!data && !error)) return null;
  const leave = (): void => {
    dialog.onFailed();
    dialog.onLeave();
  };
  return (
    <Dialog open title={t('decisions.tie.title')} onDismiss={leave} actions={<Button onClick={leave}>{t('common.close')}</Button>}>
      {error ? <AdminProblem error={error} /> : <p>{t('decisions.tie.none')}</p>}
    </Dialog>
  );
}
