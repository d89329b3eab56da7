/** Removes several voters from a roll at once. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { VoterItem } from 'voting-sdk/api/types';
import { removeVoters } from '../../services/members';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { toast } from '../../ui/toasts';
import { AdminProblem } from './AdminProblem';
import { ConfirmButtons } from './ConfirmButtons';
import { Checkbox } from './fields';

/** The names of the selected voters, by label. It lasts across pages and searches. */
export type Selection = ReadonlyMap<string, string>;

export interface SelectionProps {
  selection: Selection;
  /** Null ends the selecting. */
  onChange: (selection: Selection | null) => void;
}

export const MAX_NAMED = 10;

function withVoters(selection: Selection, voters: VoterItem[], isSelected: boolean): Selection {
  const changed = new Map(selection);
  for (const { label, name } of voters) {
    if (isSelected) changed.set(label, name || label);
    else changed.delete(label);
  }
  return changed;
}

/** A voter's name with a check box. */
export function SelectVoter({
  voter,
  isDisabled,
  selection,
  onChange,
}: SelectionProps & { voter: VoterItem; isDisabled: boolean }): ReactElement {
  return (
    <Checkbox
      label={voter.name || voter.label}
      disabled={isDisabled}
      checked={selection.has(voter.label)}
      onChange={(isOn) => onChange(withVoters(selection, [voter], isOn))}
    />
  );
}

/** The actions on a selection. `shown` are the voters on the current page. */
export function SelectionBar({
  election,
  shown,
  selection,
  onChange,
}: SelectionProps & { election: string; shown: VoterItem[] }): ReactElement {
  const t = useTranslations('admin.removal');
  const queries = useQueryClient();
  const [isAsking, setIsAsking] = useState(false);
  const removing = useMutation({
    mutationFn: () => removeVoters(election, [...selection.keys()]),
    onSuccess: ({ removed, total }) => {
      toast(t('done', { removed, total }));
      onChange(null);
      void queries.invalidateQueries({ queryKey: ['voters', election] });
      void queries.invalidateQueries({ queryKey: ['elections'] });
    },
  });
  const removable = shown.filter(({ certified }) => !certified);
  const hasAll = removable.length > 0 && removable.every(({ label }) => selection.has(label));
  const count = selection.size;
  const names = [...selection.values()].slice(0, MAX_NAMED).join(', ');
  return (
    <div className="row">
      <Checkbox label={t('all')} checked={hasAll} onChange={(isOn) => onChange(withVoters(selection, removable, isOn))} />
      <Button aria-disabled={count === 0} onClick={() => setIsAsking(true)}>
        {t('remove', { count })}
      </Button>
      <Button variant="quiet" onClick={() => onChange(null)}>
        {t('stop')}
      </Button>
      <Dialog
        open={isAsking}
        title={t('title', { count })}
        onDismiss={removing.isPending ? undefined : () => setIsAsking(false)}
        actions={<ConfirmButtons confirm={t('confirm')} back={t('keep')} mutation={removing} onBack={() => setIsAsking(false)} />}
      >
        <p>{t('body', { names, more: Math.max(0, count - MAX_NAMED) })}</p>
        {removing.error && <AdminProblem error={removing.error} />}
      </Dialog>
    </div>
  );
}
