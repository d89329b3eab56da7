/** Edits a question's own rules. Controls, files and text all change one document, which the gateway reads back. */
import { type ReactNode, useEffect, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isPartyList } from 'voting-sdk/ballot/form';
import { Button } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { formatList } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Notice } from '../../../ui/Notice';
import { saveFile } from '../../../ui/saveFile';
import { FileField } from '../../trustee/FileField';
import { hasRules } from '../draft';
import { contestField } from '../fieldPath';
import type { QuestionDraft } from '../model';
import { ConditionFields } from './ConditionFields';
import { hasPeople, labelNames } from './document';
import { fileOf, withoutRules } from './file';
import { GroupFields } from './GroupFields';
import { LimitFields } from './LimitFields';
import type { ControlProps, EditorProps } from './parts';
import { RulesProblem, SentencesOrSlips, useReadingOf } from './ReadBack';
import { SavedChoice, SaveForm } from './Saved';
import { BallotFields, SeatFields, TieField } from './SeatFields';
import { TextForm } from './TextForm';
import { type Loading, useLoading } from './useLoading';
import type { LiveReading } from './useReading';

/** A table for the wrong question has a row for each of its candidates. A few show that. */
const MAX_STRANGERS_NAMED = 10;

export default function Editor({ onUpdate, onShown, ...fields }: EditorProps): ReactNode {
  const t = useTranslations('ownRules');
  const heading = useId();
  const { question, place, onChange } = fields;
  const { kind, method, rules } = question;
  const live = useReadingOf(question);
  const loading = useLoading(question, onUpdate);
  useEffect(() => {
    onShown(true);
    return () => onShown(false);
  }, [onShown]);
  const controls: ControlProps = {
    id: contestField(place, 'rules'),
    question,
    onRules: (changes) => onUpdate((now) => ({ rules: { ...now.rules, ...changes } })),
  };
  const isMotion = kind === 'formalMotion' || kind === 'motion';
  const electsPeople = !isMotion && (!isPartyList(method) || hasPeople(question));
  // What a file or an earlier method has left behind needs its control, or it could not be removed.
  const hasSeatRules = Boolean(rules.limits?.length || rules.substitutes || rules.one_office);
  return (
    <>
      <div className="stack">
        <p className="muted">{t('lead')}</p>
        <SavedChoice isBusy={loading.isPending} onUse={(document) => loading.load({ document })} />
        <FileField label={t('file')} onFile={(file) => loading.load({ rules: file })} />
        {electsPeople && (labelNames(question).length > 0 || hasPeople(question)) && (
          <FileField label={t('labels.file')} hint={t('labels.fileHint')} onFile={(file) => loading.load({ labels: file })} />
        )}
        <LoadingNotes {...loading} />
      </div>
      <div className="stack">
        {!isMotion && <BallotFields {...controls} onChange={onChange} />}
        <ConditionFields {...controls} />
        {(electsPeople || hasSeatRules) && (
          <>
            <LimitFields {...controls} />
            <SeatFields {...controls} />
          </>
        )}
        <TieField {...controls} />
        <GroupFields {...fields} />
      </div>
      <section className="stack-tight" aria-labelledby={heading}>
        <h3 id={heading} className="field-legend">
          {t('inWords')}
        </h3>
        <SentencesOrSlips question={question} live={live} />
      </section>
      <Actions question={question} live={live} loading={loading} onClear={() => onUpdate(withoutRules)} />
    </>
  );
}

function LoadingNotes({ error, isTooLarge, strangers, unusedColumns, tableNotes }: Loading): ReactNode {
  const t = useTranslations('ownRules');
  const region = useRegion();
  const names = formatList(strangers.slice(0, MAX_STRANGERS_NAMED), region);
  return (
    <>
      {error && (
        <div role="alert">
          <RulesProblem error={error} />
        </div>
      )}
      {isTooLarge && (
        <Notice tone="danger" urgent>
          {t('tooLarge')}
        </Notice>
      )}
      {unusedColumns.length > 0 && (
        <Notice tone="warning" urgent>
          {t('labels.unusedColumns', { count: unusedColumns.length, names: formatList(unusedColumns, region) })}
        </Notice>
      )}
      {tableNotes.map((note) => (
        <Notice key={note} tone="warning" urgent>
          <p lang="en">{note}</p>
        </Notice>
      ))}
      {strangers.length > 0 && (
        <Notice tone="warning" urgent>
          {t('labels.strangers', { count: strangers.length, names })}
        </Notice>
      )}
    </>
  );
}

interface ActionsProps {
  question: QuestionDraft;
  live: LiveReading;
  loading: Loading;
  onClear: () => void;
}

function Actions({ question, live, loading, onClear }: ActionsProps): ReactNode {
  const t = useTranslations('ownRules');
  const [open, setOpen] = useState<'text' | 'save' | null>(null);
  const close = (): void => setOpen(null);
  const text = live.isCurrent ? live.reading?.text : undefined;
  return (
    <div className="row">
      <Button aria-disabled={text === undefined} onClick={() => setOpen('text')}>
        {t('text.edit')}
      </Button>
      <Button
        aria-disabled={text === undefined}
        onClick={() => saveFile(new Blob([text ?? ''], { type: 'application/toml' }), 'rules.toml')}
      >
        {t('download')}
      </Button>
      <Button aria-disabled={text === undefined} onClick={() => setOpen('save')}>
        {t('saved.open')}
      </Button>
      <Button variant="quiet" aria-disabled={!hasRules(question)} onClick={onClear}>
        {t('clear')}
      </Button>
      <Dialog open={open === 'text'} title={t('text.edit')}>
        <TextForm
          question={question}
          first={text ?? ''}
          onLeave={close}
          onUse={(reading) => {
            loading.adopt(reading);
            close();
          }}
        />
      </Dialog>
      <Dialog open={open === 'save'} title={t('saved.open')} onDismiss={close}>
        <SaveForm document={fileOf(question)} onLeave={close} />
      </Dialog>
    </div>
  );
}
