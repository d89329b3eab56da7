/** Edits the rules as the text of a rules file. They change only when the user takes it over. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { TextArea } from '../fields';
import type { QuestionDraft } from '../model';
import { Sentences } from './ReadBack';
import type { Reading } from './service';
import { openContestFor, useReading } from './useReading';

interface TextFormProps {
  question: QuestionDraft;
  first: string;
  onUse: (reading: Reading) => void;
  onLeave: () => void;
}

export function TextForm({ question, first, onUse, onLeave }: TextFormProps): ReactNode {
  const t = useTranslations();
  const [text, setText] = useState(first);
  const live = useReading({ text, contest: openContestFor(question) });
  const usable = live.isCurrent && !live.error ? live.reading : undefined;
  return (
    <>
      <TextArea label={t('ownRules.text.label')} hint={t('ownRules.text.hint')} rows={12} mono value={text} onChange={setText} />
      <Sentences {...live} />
      <div className="dialog-actions">
        <Button variant="primary" aria-disabled={!usable} onClick={() => usable && onUse(usable)}>
          {t('ownRules.text.use')}
        </Button>
        <Button onClick={onLeave}>{t('common.cancel')}</Button>
      </div>
    </>
  );
}
