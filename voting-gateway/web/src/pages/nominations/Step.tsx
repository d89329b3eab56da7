import type { FormEvent, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Page } from '../../ui/Page';
import { listPath } from './addresses';
import { SendingNotice } from './SendingNotice';
import { isInDoubt, useSending } from './sending';
import { useAccess } from './service';

interface StepProps {
  title: string;
  lead?: string;
  /** The label of the one button. */
  action: string;
  onSubmit: () => void;
  children: ReactNode;
}

/** A page with one form, between two visits to the list of nominations. */
export function Step({ title, lead, action, onSubmit, children }: StepProps): ReactNode {
  const t = useTranslations('nominate');
  const { id } = useAccess();
  const { state, isBusy } = useSending();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!isBusy) onSubmit();
  };
  return (
    <Page title={title} lead={lead} back={{ to: listPath(id), label: t('title') }} narrow>
      <form className="stack" noValidate onSubmit={submit}>
        {/* What is typed now would not be what is being sent. */}
        <fieldset className="stack" disabled={isInDoubt(state)}>
          {children}
        </fieldset>
        <SendingNotice />
        <div>
          <Button type="submit" variant="primary" large className="stretch" busy={isBusy}>
            {action}
          </Button>
        </div>
      </form>
    </Page>
  );
}
