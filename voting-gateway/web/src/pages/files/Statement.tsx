import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { FileProblem } from './FileProblem';
import { LinkedText } from './LinkedText';
import { fileQuery } from './service';

/** A candidate's statement, closed at first. It is fetched at once, so that the server does not learn whose statement a voter reads. */
export default function Statement({ sha256, name }: { sha256: string; name: string }): ReactNode {
  const t = useTranslations();
  const { data: bytes, error, refetch } = useQuery(fileQuery(sha256));
  return (
    <details className="more" onToggle={({ currentTarget }) => void (currentTarget.open && error && refetch())}>
      <summary aria-label={t('files.statement.of', { name })}>{t('files.statement.title')}</summary>
      {error ? (
        <FileProblem error={error} kind="statement" />
      ) : (
        <p style={{ whiteSpace: 'pre-line', unicodeBidi: 'plaintext' }}>
          {bytes ? <LinkedText text={new TextDecoder().decode(bytes)} /> : t('common.loading')}
        </p>
      )}
    </details>
  );
}
