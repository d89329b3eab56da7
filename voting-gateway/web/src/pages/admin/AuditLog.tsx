import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import type { MessageKey } from '../../i18n/messages';
import { formatMoment, formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { logQuery, type LogLine } from './log';
import { PagedTable } from './PagedTable';

/** The audit log: organisers' actions, refused requests and network events. */
export default function AuditLog() {
  const t = useTranslations('admin.log');
  const region = useRegion();
  // The last line number of each visited page. Null means the newest line.
  const [ends, setEnds] = useState<(number | null)[]>([null]);
  const query = useQuery({ ...logQuery(ends.at(-1) ?? null), placeholderData: keepPreviousData });
  return (
    <Page title={t('title')} lead={t('lead')} guide="auditor">
      <Loaded query={query}>
        {({ lines, changed }) => {
          const [to = 0, from = 0] = [lines[0]?.number, lines.at(-1)?.number];
          return (
            <>
              {changed === null ? (
                <p className="muted">{t('holds')}</p>
              ) : (
                <Notice tone="danger" title={t('changedTitle')} urgent>
                  <p>{t('changed', { line: formatNumber(changed, region) })}</p>
                </Notice>
              )}
              <PagedTable
                caption={t('caption', { from: formatNumber(from, region), to: formatNumber(to, region) })}
                columns={(['line', 'time', 'what', 'outcome', 'officer'] as const).map((column) => t(`columns.${column}`))}
                rows={lines.map((line) => ({ key: line.number, cells: cellsOf(line, region), isWrong: line.number === changed }))}
                onPrevious={ends.length > 1 ? () => setEnds(ends.slice(0, -1)) : undefined}
                onNext={from > 1 ? () => setEnds([...ends, from - 1]) : undefined}
              />
              <p className="small muted">{t('copy')}</p>
            </>
          );
        }}
      </Loaded>
    </Page>
  );
}

const cellsOf = ({ number, at, who, what, about, outcome, times }: LogLine, region: string) => [
  formatNumber(number, region),
  <time key="at" dateTime={at}>
    {formatMoment(at, region)}
  </time>,
  <LogTerm key="what" group="events" word={what} more={about} />,
  <LogTerm key="outcome" group="outcomes" word={outcome} more={times === undefined ? undefined : `× ${formatNumber(times, region)}`} />,
  who ?? '',
];

/** A long path must not push the outcome and the officer out of sight. */
const WRAPPED = { display: 'inline-block', minWidth: '16ch', whiteSpace: 'normal', overflowWrap: 'anywhere' } as const;

/** A log term: translated if possible, and verbatim otherwise. */
function LogTerm({ group, word, more }: { group: 'events' | 'outcomes'; word: string; more?: string }) {
  const t = useTranslations();
  const key = `admin.log.${group}.${word}` as MessageKey;
  const isKnown = /^[a-z]+$/.test(word) && t.has(key);
  return (
    <>
      {isKnown ? t(key) : <code style={WRAPPED}>{word}</code>}
      {more !== undefined && ` ${more}`}
    </>
  );
}
