import { useMutation } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { hasContent, NO_LIST, type VoterList } from '../voterList';
import { ListEntry } from './ListEntry';
import { type Reading, type Upload, uploadOf } from './upload';
import { type ListSource, useListPreview } from './useListPreview';

interface ListImportProps<T> extends ListSource<T> {
  onImport: (upload: Upload) => Promise<unknown>;
  /** Says what the import would change. */
  summary: (preview: T) => ReactNode;
  /** A more specific text for the main button. */
  importLabel?: (preview: T) => string | undefined;
  /** Shown during the import. */
  progress?: ReactNode;
  /** The label of the text field. */
  label?: string;
}

/** Takes a list of people from a file or the clipboard to its import. It does not know what the list is for. */
export function ListImport<T extends { reading: Reading }>(props: ListImportProps<T>): ReactElement {
  const { queryKey, memory, list, onList, preview, onImport, summary, importLabel, progress, label } = props;
  const t = useTranslations('admin.voters');
  const sending = useMutation({ mutationFn: async () => onImport(await uploadOf(list)), onSuccess: () => onList(NO_LIST) });
  const change = (changed: VoterList): void => {
    sending.reset();
    onList(changed);
  };
  const state = useListPreview({ queryKey, memory, list, onList: change, preview });
  return (
    <div className="card stack">
      <ListEntry
        list={list}
        onList={change}
        previewState={state}
        summary={summary}
        label={label}
        error={sending.error}
        onRetry={() => sending.mutate()}
      />
      {sending.isPending && progress}
      <div className="row">
        {(state.preview === undefined || state.asking.step?.question === undefined) && (
          <Button variant="primary" busy={sending.isPending} aria-disabled={!state.isGood} onClick={() => sending.mutate()}>
            {sending.isPending ? t('adding') : ((state.preview && importLabel?.(state.preview)) ?? t('addNone'))}
          </Button>
        )}
        {hasContent(list) && (
          <Button variant="quiet" onClick={() => change(NO_LIST)}>
            {t('discard')}
          </Button>
        )}
      </div>
    </div>
  );
}
