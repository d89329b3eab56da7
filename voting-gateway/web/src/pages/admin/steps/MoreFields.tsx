/** The text and the documents that voters can read with a question. */
import { useTranslations } from 'use-intl';
import { AttachmentsInput } from '../../files';
import { contestField } from '../fieldPath';
import { Fold, TextArea } from '../fields';
import type { QuestionFieldsProps, QuestionUpdate } from './questionFields';

interface UploadingProps extends QuestionFieldsProps {
  onUpdate: QuestionUpdate;
}

/** Folds them away for a question that is no motion. */
export function MoreFields(fields: UploadingProps) {
  const t = useTranslations('admin.statutes');
  const { text, attachments } = fields.question;
  return (
    <Fold title={t('more')} isUsed={text !== '' || attachments.length > 0}>
      <TextFields {...fields} />
    </Fold>
  );
}

/** The long text and the PDFs. */
export function TextFields({ question, place, errorOf, onChange, onUpdate }: UploadingProps) {
  const t = useTranslations('admin.statutes');
  const isMotion = question.kind === 'formalMotion';
  return (
    <div className="stack">
      <TextArea
        id={contestField(place, 'text')}
        label={t(isMotion ? 'motion.text' : 'text')}
        hint={t('textHint')}
        error={errorOf('longText')}
        rows={isMotion ? 8 : 3}
        value={question.text}
        onChange={(text) => onChange({ text })}
      />
      <div id={contestField(place, 'attachments')}>
        <AttachmentsInput value={question.attachments} onChange={(attachments) => onUpdate(() => ({ attachments }))} />
      </div>
    </div>
  );
}
