/** The input for a list (typed, pasted or a file), with the gateway's preview. */
import { type ReactElement, type ReactNode, useId, useLayoutEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { AdminProblem } from '../AdminProblem';
import { Translated } from '../Differences';
import { TextArea } from '../fields';
import { NO_LIST, type VoterList } from '../voterList';
import { isEmpty } from './choices';
import { ListPreview } from './ListPreview';
import type { Reading } from './upload';
import type { PreviewState } from './useListPreview';

/** The accepted file types. */
const FILE_TYPES = '.csv,.tsv,.txt,.xlsx,.xls,.xlsb,.ods,text/csv,text/plain';

interface ListEntryProps<T> {
  list: VoterList;
  onList: (list: VoterList) => void;
  previewState: PreviewState<T>;
  /** Says what the import would change. */
  summary: (preview: T) => ReactNode;
  label?: string;
  /** The error of a failed import. */
  error: unknown;
  onRetry: () => void;
}

export function ListEntry<T extends { reading: Reading }>(props: ListEntryProps<T>): ReactElement {
  const { list, onList, previewState, summary, label, error, onRetry } = props;
  const { preview } = previewState;
  const tImport = useTranslations('admin.import');
  const t = useTranslations('admin.voters');
  const fileId = useId();
  const picker = useRef<HTMLInputElement>(null);
  const other = useRef<HTMLButtonElement>(null);
  // The field is hidden once it has a file, and would lose the focus.
  useLayoutEffect(() => {
    if (list.file !== null && document.activeElement === picker.current) other.current?.focus();
  }, [list.file]);
  return (
    <>
      {list.file === null ? (
        <TextArea
          label={label ?? t('list')}
          hint={t('listHint')}
          placeholder={t('example')}
          rows={5}
          mono
          value={list.text}
          onChange={(text) => onList({ ...NO_LIST, text })}
        />
      ) : (
        <div className="row list-file">
          <strong>{list.file.name}</strong>
          <button ref={other} type="button" className="link-button" onClick={() => picker.current?.click()}>
            {tImport('otherFile')}
          </button>
        </div>
      )}
      <div className="field" hidden={list.file !== null}>
        <label htmlFor={fileId}>{t('file')}</label>
        <input
          ref={picker}
          id={fileId}
          className="input"
          type="file"
          accept={FILE_TYPES}
          onChange={(event) => {
            const file = event.target.files?.[0];
            if (file) onList({ ...NO_LIST, file });
            // Allow choosing the same file again after it is corrected.
            event.target.value = '';
          }}
        />
      </div>
      {error != null && <AdminProblem error={error} onRetry={onRetry} />}
      {error == null && previewState.error != null && <Unreadable error={previewState.error} onRetry={previewState.retry} />}
      {previewState.error != null && !isEmpty(list.choices) && (
        <div>
          <Button onClick={() => previewState.onChoices({})}>{tImport('choices.forget')}</Button>
        </div>
      )}
      {preview && (
        <ListPreview list={list} reading={preview.reading} state={previewState}>
          {summary(preview)}
        </ListPreview>
      )}
    </>
  );
}

/** Shows the gateway's explanation of an unreadable file. */
function Unreadable({ error, onRetry }: { error: unknown; onRetry: () => void }): ReactElement {
  const t = useTranslations('admin.voters');
  const { code, detail, lines, translations } = problemFrom(error);
  if (!['unreadable_file', 'invalid_text', 'invalid_voters'].includes(code))
    return <AdminProblem error={error} onRetry={onRetry} />;
  return (
    <Notice tone="danger" title={t('unreadable')} urgent>
      <p>
        <Translated message={lines[0]?.message ?? detail} translations={translations} />
      </p>
    </Notice>
  );
}
