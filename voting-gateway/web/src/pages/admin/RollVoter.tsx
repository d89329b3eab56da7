import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { VoterItem } from 'voting-sdk/api/types';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { decimalSign } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { AdminProblem } from './AdminProblem';
import { TextArea } from './fields';
import { correctVoter, replaceLink, strikeOutVoter } from './service';

interface VoterDialogProps {
  election: string;
  voter: VoterItem;
  isChangeable: boolean;
  onLeave: () => void;
}

/** Edits one voter on the roll. */
export function VoterDialog({ election, voter, isChangeable, onLeave }: VoterDialogProps) {
  const t = useTranslations('admin.voters');
  const queries = useQueryClient();
  const mark = decimalSign(useRegion());
  const { label } = voter;
  const address = voter.email ?? (label.includes('@') ? label : '');
  const [open, setOpen] = useState(true);
  /** The step that the dialog is asking about, in place of the form. */
  const [question, setQuestion] = useState<'strikeOut' | 'replaceLink'>();
  const [facts, setFacts] = useState({
    name: voter.name,
    email: address,
    weight: new Scale(voter.decimals).text(voter.weight, mark),
    language: voter.language ?? '',
    postal: voter.postal ?? '',
  });
  const set = (fact: keyof typeof facts) => (value: string) => setFacts({ ...facts, [fact]: value });
  const scale = new Scale(Math.max(voter.decimals ?? 0, Scale.fitting(facts.weight).decimals));
  const weight = scale.parse(facts.weight, mark) || null;
  const canWeigh = isChangeable && !voter.certified;
  const leave = (): void => {
    // Closing it first gives the focus back to the button that opened it.
    setOpen(false);
    setTimeout(onLeave);
  };
  const done = (message: string) => (): void => {
    toast(message);
    leave();
    void queries.invalidateQueries({ queryKey: ['voters', election] });
    void queries.invalidateQueries({ queryKey: ['elections'] });
  };
  const correcting = useMutation({
    mutationFn: () =>
      correctVoter(election, label, {
        name: facts.name,
        language: facts.language,
        postal: facts.postal,
        ...(facts.email === address ? {} : { email: facts.email }),
        ...(canWeigh && weight !== null ? { weight } : {}),
      }, scale.decimals),
    onSuccess: done(t('correctedSaid')),
  });
  const striking = useMutation({ mutationFn: () => strikeOutVoter(election, label), onSuccess: done(t('struckOutSaid')) });
  const linking = useMutation({ mutationFn: () => replaceLink(election, label), onSuccess: () => setQuestion(undefined) });
  const error = correcting.error ?? striking.error ?? linking.error;
  const isBusy = correcting.isPending || striking.isPending || linking.isPending;
  return (
    <Dialog
      open={open}
      title={t('voterTitle', { label })}
      onDismiss={isBusy ? undefined : leave}
      actions={
        question ? (
          <>
            <Button variant="primary" busy={isBusy} onClick={() => (question === 'strikeOut' ? striking : linking).mutate()}>
              {t(question)}
            </Button>
            <Button onClick={() => setQuestion(undefined)}>{t(question === 'strikeOut' ? 'keep' : 'keepLink')}</Button>
          </>
        ) : (
          <>
            <Button variant="primary" busy={isBusy} aria-disabled={canWeigh && weight === null} onClick={() => correcting.mutate()}>
              {t('save')}
            </Button>
            <Button onClick={leave}>{t('leave')}</Button>
          </>
        )
      }
    >
      {question ? (
        <p>{t(`${question}Body`, { name: voter.name || label })}</p>
      ) : (
        <div className="stack">
          {voter.undeliverable && (
            <Notice tone="warning" title={t('undeliverable')}>
              <p>{voter.undeliverable}</p>
            </Notice>
          )}
          <Field label={t('fields.name')} value={facts.name} onChange={(event) => set('name')(event.target.value)} />
          <Field label={t('fields.email')} type="email" value={facts.email} onChange={(event) => set('email')(event.target.value)} />
          {canWeigh && (
            <Field
              label={t('fields.weight')}
              inputMode="decimal"
              value={facts.weight}
              error={weight === null ? t('weightWrong') : undefined}
              onChange={(event) => set('weight')(event.target.value)}
            />
          )}
          <Field label={t('fields.language')} hint={t('languageHint')} value={facts.language} onChange={(event) => set('language')(event.target.value)} />
          <TextArea label={t('fields.postal')} rows={3} value={facts.postal} onChange={set('postal')} />
          {linking.data ? (
            <Notice tone="success" title={t('linkReplaced')}>
              {linking.data.url && <CopyButton text={linking.data.url} label={t('copyLink')} />}
            </Notice>
          ) : (
            <div className="row">
              {canWeigh && <Button onClick={() => setQuestion('strikeOut')}>{t('strikeOut')}</Button>}
              <Button onClick={() => setQuestion('replaceLink')}>{t('replaceLink')}</Button>
            </div>
          )}
        </div>
      )}
      {error && <AdminProblem error={error} />}
    </Dialog>
  );
}
