import type { ComponentProps } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Table } from '../../ui/Table';

interface PagedTableProps extends Pick<ComponentProps<typeof Table>, 'columns' | 'rows'> {
  caption: string;
  onPrevious?: () => void;
  onNext?: () => void;
}

/** A table with buttons for the previous and next page. */
export function PagedTable({ caption, columns, rows, onPrevious, onNext }: PagedTableProps) {
  const t = useTranslations('admin.voters');
  return (
    <div className="stack-tight">
      <Table label={caption} caption={caption} columns={columns} rows={rows} />
      {(onPrevious || onNext) && (
        <div className="row">
          <Button aria-disabled={!onPrevious} onClick={onPrevious}>
            {t('previous')}
          </Button>
          <Button aria-disabled={!onNext} onClick={onNext}>
            {t('nextPage')}
          </Button>
        </div>
      )}
    </div>
  );
}
