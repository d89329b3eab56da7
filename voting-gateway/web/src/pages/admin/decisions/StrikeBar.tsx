/** Asks for the selected voters to be struck from the roll. */
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { toast } from '../../../ui/toasts';
import { ActionDialog, useRequiredText } from '../ActionDialog';
import { MAX_NAMED, type SelectionProps } from '../RollSelection';
import { requestStrike } from './service';

export default function StrikeBar({ election, selection, onChange }: SelectionProps & { election: string }): ReactNode {
  const t = useTranslations();
  const queries = useQueryClient();
  const [isAsking, setIsAsking] = useState(false);
  const reason = useRequiredText(t('admin.overview.reasonMissing'));
  const count = selection.size;
  const names = [...selection.values()].slice(0, MAX_NAMED).join(', ');
  const refresh = (): void => void queries.invalidateQueries({ queryKey: ['strikes', election] });
  return (
    <div className="row">
      <Button aria-disabled={count === 0} onClick={() => setIsAsking(true)}>
        {t('decisions.strike.selected', { count })}
      </Button>
      <Button variant="quiet" onClick={() => onChange(null)}>
        {t('admin.removal.stop')}
      </Button>
      {isAsking && (
        <ActionDialog
          title={t('decisions.strike.title', { count })}
          action={t('decisions.strike.send')}
          isReady={reason.check}
          run={() => requestStrike(election, { voters: [...selection.keys()], reason: reason.text })}
          onDone={() => {
            toast(t('decisions.strike.sent'));
            onChange(null);
            refresh();
          }}
          onFailed={refresh}
          onLeave={() => setIsAsking(false)}
        >
          <p>{t('decisions.strike.who', { names, more: Math.max(0, count - MAX_NAMED) })}</p>
          <p>
            {t('decisions.strike.leadsTo')} {t('decisions.strike.second')}
          </p>
          <Field {...reason.field} label={t('decisions.strike.reason')} hint={t('decisions.strike.reasonHint')} required />
        </ActionDialog>
      )}
    </div>
  );
}
