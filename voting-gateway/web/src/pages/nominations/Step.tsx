import type { FormEvent, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Page } from '../../ui/Page';
import { listPath } from './addresses';
import { NominationProblem } from './NominationProblem';
import { useAccess } from './service';

interface StepProps {
  title: string;
  lead?: string;
  /** The label of the one button. */
  action: string;
  sending: { isPending: boolean; error: unknown };
  onSubmit: () => void;
  children: ReactNode;
}

/** A page with one form, between two visits to the list of nominations. */
export function Step({ title, lead, action, sending, onSubmit, children }: StepProps): ReactNode {
  const t = useTranslations('nominate');
  const { id } = useAccess();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!sending.isPending) onSubmit();
  };
  return (
    <Page title={title} lead={lead} back={{ to: listPath(id), label: t('title') }} narrow>
      <form className="stack" noValidate onSubmit={submit}>
        {children}
        <NominationProblem error={sending.error} />
        <div>
          <Button type="submit" variant="primary" large className="stretch" busy={sending.isPending}>
            {action}
          </Button>
        </div>
      </form>
    </Page>
  );
}
