/** The rules that the organisation keeps for later questions. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { Field } from '../../../ui/Field';
import { toast } from '../../../ui/toasts';
import { SelectField } from '../fields';
import type { RulesFile } from './file';
import { RulesProblem } from './ReadBack';
import { deleteRules, savedRulesQuery, saveRules } from './service';

function useSavedChange(change: (name: string) => Promise<void>, onDone: (name: string) => void) {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: change,
    onSuccess: (_, name) => onDone(name),
    onSettled: () => queries.invalidateQueries({ queryKey: savedRulesQuery.queryKey }),
  });
}

/** Choosing alone changes nothing, since the arrow keys of some browsers choose every entry that they pass. */
export function SavedChoice({ isBusy, onUse }: { isBusy: boolean; onUse: (document: RulesFile) => void }): ReactNode {
  const t = useTranslations('ownRules.saved');
  const common = useTranslations('common');
  const { data: saved = [], error, refetch } = useQuery(savedRulesQuery);
  const [name, setName] = useState<string>();
  const [isAsking, setIsAsking] = useState(false);
  const deleting = useSavedChange(deleteRules, (gone) => {
    setIsAsking(false);
    toast(t('deleted', { name: gone }));
  });
  const chosen = saved.find((one) => one.name === name) ?? saved[0];
  if (error) return <RulesProblem error={error} onRetry={() => void refetch()} />;
  if (!chosen) return null;
  return (
    <div className="stack-tight">
      <SelectField
        label={t('label')}
        value={chosen.name}
        options={saved.map((one) => ({ value: one.name, label: one.name }))}
        onChange={setName}
      />
      <div className="row">
        <Button busy={isBusy} onClick={() => onUse(chosen.document)}>
          {t('use')}
        </Button>
        <Button variant="quiet" onClick={() => setIsAsking(true)}>
          {t('delete')}
        </Button>
      </div>
      <Dialog
        open={isAsking}
        title={t('deleteTitle', { name: chosen.name })}
        onDismiss={() => setIsAsking(false)}
        actions={
          <>
            <Button variant="primary" busy={deleting.isPending} onClick={() => deleting.mutate(chosen.name)}>
              {t('delete')}
            </Button>
            <Button onClick={() => setIsAsking(false)}>{common('cancel')}</Button>
          </>
        }
      >
        <p>{t('deleteBody')}</p>
        {deleting.error && <RulesProblem error={deleting.error} />}
      </Dialog>
    </div>
  );
}

export function SaveForm({ document, onLeave }: { document: RulesFile; onLeave: () => void }): ReactNode {
  const t = useTranslations('ownRules.saved');
  const common = useTranslations('common');
  const { data: saved = [] } = useQuery(savedRulesQuery);
  const [typed, setTyped] = useState('');
  const name = typed.trim();
  const saving = useSavedChange(
    (as) => saveRules(as, { ...document, candidates: undefined }),
    (as) => {
      toast(t('saved', { name: as }));
      onLeave();
    },
  );
  const isTaken = saved.some((one) => one.name === name);
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (name !== '' && !saving.isPending) saving.mutate(name);
      }}
    >
      <Field
        label={t('name')}
        hint={t('nameHint')}
        value={typed}
        autoComplete="off"
        onChange={({ target }) => setTyped(target.value)}
      />
      {isTaken && <p role="status">{t('taken')}</p>}
      {saving.error && <RulesProblem error={saving.error} />}
      <div className="dialog-actions">
        <Button type="submit" variant="primary" busy={saving.isPending} aria-disabled={name === ''}>
          {t(isTaken ? 'replace' : 'save')}
        </Button>
        <Button onClick={onLeave}>{common('cancel')}</Button>
      </div>
    </form>
  );
}
