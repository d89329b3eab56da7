/** What an administrator needs for requests under data protection law: one member's data, to export or to erase. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { saveFile } from '../../ui/saveFile';
import { ActionDialog } from '../admin/ActionDialog';
import { AdminProblem } from '../admin/AdminProblem';
import { Remains } from './Remains';
import { eraseMember, exportMember, type MemberErased } from './service';

export default function DataProtection(): ReactElement {
  const t = useTranslations();
  return (
    <Page title={t('erasure.member.title')} back={{ to: '/app/members', label: t('nav.members') }} narrow>
      <OneMember />
    </Page>
  );
}

function OneMember(): ReactElement {
  const t = useTranslations('erasure.member');
  const queries = useQueryClient();
  const [typed, setTyped] = useState('');
  const [step, setStep] = useState<'typing' | 'missing' | 'asking'>('typing');
  const [erased, setErased] = useState<MemberErased & { member: string }>();
  const member = typed.trim();
  const exporting = useMutation({
    mutationFn: () => exportMember(member),
    onSuccess: (data) => saveFile(new Blob([JSON.stringify(data, null, 2)], { type: 'application/json' }), 'member-data.json'),
  });
  const leftOut = exporting.data?.left_out?.length ?? 0;
  const needsCheck = (exporting.data?.to_check?.length ?? 0) > 0;
  const start = (next: 'typing' | 'asking'): boolean => {
    exporting.reset();
    setErased(undefined);
    setStep(member === '' ? 'missing' : next);
    return member !== '';
  };
  const done = (outcome: MemberErased): void => {
    setErased({ ...outcome, member });
    setTyped('');
    setStep('typing');
    void queries.invalidateQueries({ queryKey: ['members'] });
  };
  return (
    <div className="stack">
      <Field
        label={t('label')}
        hint={t('hint')}
        error={step === 'missing' ? t('missing') : undefined}
        autoComplete="off"
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
      />
      <div className="row">
        <Button busy={exporting.isPending} onClick={() => start('typing') && exporting.mutate()}>
          {t('export')}
        </Button>
        <Button onClick={() => start('asking')}>{t('erase')}</Button>
      </div>
      {exporting.error && <AdminProblem error={exporting.error} />}
      {leftOut > 0 && <Notice tone="warning">{t('leftOut', { count: leftOut })}</Notice>}
      {needsCheck && <Notice tone="warning">{t('toCheck')}</Notice>}
      {erased && (
        <Notice tone="success" title={t('done', { member: erased.member })} urgent>
          <Remains remains={erased.remains} rolls={erased.still_on} copies={erased.former_copies} buckets={erased.buckets} />
        </Notice>
      )}
      {step === 'asking' && (
        <ActionDialog
          title={t('ask', { member })}
          action={t('confirm')}
          run={() => eraseMember(member)}
          onDone={done}
          onFailed={() => undefined}
          onLeave={() => setStep('typing')}
        >
          <p>{t('body')}</p>
        </ActionDialog>
      )}
    </div>
  );
}
