/** Rules as a whole: from a file or from those that the organisation has saved, as text, and in the gateway's words. */
import { type ReactNode, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { formatList } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Notice } from '../../../ui/Notice';
import { saveFile } from '../../../ui/saveFile';
import { FileField } from '../../trustee/FileField';
import { hasRules } from '../draft';
import type { QuestionDraft } from '../model';
import type { QuestionUpdate } from '../steps/questionFields';
import { hasPeople, labelNames } from './document';
import { fileOf } from './file';
import { allWritten, withoutWritten } from './forms';
import { RulesProblem, Sentences, useReadingOf } from './ReadBack';
import { SavedChoice, SaveForm } from './Saved';
import type { Reading } from './service';
import { TextForm } from './TextForm';
import { type Loading, useLoading } from './useLoading';
import type { LiveReading } from './useReading';

/** A table for the wrong question has a row for each of its candidates. A few show that. */
const MAX_STRANGERS_NAMED = 10;

export function Files({ question, onUpdate }: { question: QuestionDraft; onUpdate: QuestionUpdate }): ReactNode {
  const t = useTranslations('ownRules');
  const heading = useId();
  const written = allWritten(question);
  const live = useReadingOf(written);
  const loading = useLoading(question, onUpdate);
  // The list of rules says why they are refused, and that leaves nothing to read back.
  const isRefused = hasRules(question) && live.error !== null;
  return (
    <>
      {!isRefused && (
        <section className="stack-tight" aria-labelledby={heading}>
          <h4 id={heading} className="field-legend">
            {t('inWords')}
          </h4>
          <Sentences {...live} only={hasRules(question) ? 'sentences' : undefined} />
        </section>
      )}
      <div className="stack">
        <p className="muted">{t('lead')}</p>
        <SavedChoice isBusy={loading.isPending} onUse={(document) => loading.load({ document })} />
        <FileField label={t('file')} onFile={(file) => loading.load({ rules: file })} />
        {(labelNames(question).length > 0 || hasPeople(question)) && (
          <FileField label={t('labels.file')} hint={t('labels.fileHint')} onFile={(file) => loading.load({ labels: file })} />
        )}
        <LoadingNotes {...loading} />
      </div>
      <Actions
        question={written}
        live={live}
        onText={(reading) => {
          // The text had the quorum, so it now says whether there is one.
          onUpdate(allWritten);
          loading.adopt(reading);
        }}
        onClear={() => onUpdate(withoutWritten)}
      />
    </>
  );
}

function LoadingNotes({ error, isTooLarge, strangers, leftOut, unusedColumns, tableNotes }: Loading): ReactNode {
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
      {leftOut.length > 0 && (
        <Notice tone="warning" urgent>
          {t('leftOut', { count: leftOut.length, names: formatList(leftOut, region) })}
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
  onText: (reading: Reading) => void;
  onClear: () => void;
}

function Actions({ question, live, onText, onClear }: ActionsProps): ReactNode {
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
            onText(reading);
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
