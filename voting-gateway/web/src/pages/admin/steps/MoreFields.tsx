/** The parts of a question that only some statutes ask for. */
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { AttachmentsInput } from '../../files';
import { isRestricted } from '../audience';
import { hasRules, withReopen } from '../draft';
import { contestField } from '../fieldPath';
import { CheckField, Fold, TextArea } from '../fields';
import { supportedRules } from '../methods';
import { OwnRules } from '../rules';
import { AudienceWords } from './AudienceWords';
import type { QuestionFieldsProps, QuestionUpdate } from './questionFields';

interface UploadingProps extends QuestionFieldsProps {
  onUpdate: QuestionUpdate;
}

interface MoreFieldsProps extends UploadingProps {
  /** Leads to the step where the audience is chosen. */
  onAudience?: () => void;
  onDuplicate?: () => void;
  /** Says whether the editor for the question's own rules is there. */
  onEditor: (isShown: boolean) => void;
}

/** Returns the key of the fold's title. */
export const moreTitle = (isMotion: boolean, hasAudience: boolean) =>
  !hasAudience ? 'moreSettings' : isMotion ? 'moreOfMotion' : 'more';

export function MoreFields({ onAudience, onDuplicate, onEditor, ...fields }: MoreFieldsProps) {
  const t = useTranslations('admin.statutes');
  const { question, place, onChange } = fields;
  const { kind, options, text, attachments, audience, isByHead } = question;
  const isMotion = kind === 'formalMotion';
  const hasReopen = options.some(({ isReopen }) => isReopen);
  const hasOwn = hasReopen || text !== '' || attachments.length > 0;
  const mayReopen = hasReopen || (supportedRules(question.method, question.rules).reopen && kind !== 'motion' && kind !== 'date');
  return (
    <Fold
      title={t(moreTitle(isMotion, onAudience !== undefined))}
      isUsed={isRestricted(audience) || isByHead || hasRules(question) || (hasOwn && !isMotion)}
    >
      {onAudience ? (
        <div className="stack-tight">
          <p className="field-legend">{t('audience.who')}</p>
          <AudienceWords question={question} />
          <div>
            <Button onClick={onAudience}>{t('audience.choose')}</Button>
          </div>
        </div>
      ) : (
        <CheckField label={t('audience.countedBy.head')} checked={isByHead} onChange={(isOn) => onChange({ isByHead: isOn })} />
      )}
      {!isMotion && (
        <>
          {mayReopen && (
            <CheckField
              id={contestField(place, 'reopen')}
              label={t('reopen.offer')}
              hint={t('reopen.hint')}
              checked={hasReopen}
              onChange={(isOn) => onChange({ options: withReopen(options, isOn ? t('reopen.name') : null) })}
            />
          )}
          <TextFields {...fields} />
        </>
      )}
      <OwnRules {...fields} onShown={onEditor} />
      {onDuplicate && (
        <div>
          <Button onClick={onDuplicate}>{t('duplicate')}</Button>
        </div>
      )}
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
