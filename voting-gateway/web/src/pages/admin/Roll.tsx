import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Suspense, useDeferredValue, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { VoterItem } from 'voting-sdk/api/types';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { formatDecimal, formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { ProblemNotice } from '../../ui/problems';
import { AddressWarnings } from './AddressWarnings';
import { StrikeBar } from './decisions';
import { PagedTable } from './PagedTable';
import { VOTERS_PAGE, votersQuery } from './service';
import { type Selection, SelectionBar, SelectVoter } from './RollSelection';
import { VoterDialog } from './RollVoter';

interface RollProps {
  id: string;
  withVotes?: boolean;
  /** Whether voters can still be removed and weights changed. */
  isChangeable?: boolean;
  /** Whether voters can be struck from a roll that is no longer changeable. */
  mayStrike?: boolean;
}

/** The roll, paged and sorted by name. */
export function Roll({ id, withVotes = false, isChangeable = false, mayStrike = false }: RollProps) {
  const t = useTranslations('admin.voters');
  const removal = useTranslations('admin.removal');
  const region = useRegion();
  const [search, setSearch] = useState('');
  // The cursors of all visited pages, because the API only pages forward.
  const [cursors, setCursors] = useState<(string | null)[]>([null]);
  const [edited, setEdited] = useState<VoterItem | null>(null);
  const [selection, setSelection] = useState<Selection | null>(null);
  const words = useDeferredValue(search.trim());
  const after = cursors.at(-1) ?? null;
  const query = useQuery({ ...votersQuery(id, after, words), placeholderData: keepPreviousData });
  const first = (cursors.length - 1) * VOTERS_PAGE;
  const select = (changed: Selection | null): void => {
    setSelection(changed);
    // The current page may be empty after a removal.
    if (changed === null) setCursors([null]);
  };
  // Later pages may need a confirmation. Whoever declines it still needs the first page and the search.
  if (after !== null && query.isLoadingError) {
    return (
      <div className="stack">
        <ProblemNotice error={query.error} onRetry={() => void query.refetch()} />
        <div>
          <Button onClick={() => setCursors([null])}>{t('firstPage')}</Button>
        </div>
      </div>
    );
  }
  return (
    <Loaded query={query} blocks={1}>
      {({ total, found = total, voters, next }) => {
        if (total === 0) return <p className="empty">{t('rollEmpty')}</p>;
        const [from, to, count] = [first + 1, first + voters.length, found].map((value) => formatNumber(value, region));
        return (
          <div className="stack">
            <AddressWarnings id={id} />
            <Field
              label={t('search')}
              hint={t('searchHint')}
              type="search"
              value={search}
              onChange={(event) => {
                setSearch(event.target.value);
                setCursors([null]);
              }}
            />
            {isChangeable && selection && <SelectionBar election={id} shown={voters} selection={selection} onChange={select} />}
            <Suspense>{mayStrike && selection && <StrikeBar election={id} selection={selection} onChange={select} />}</Suspense>
            {!selection && (mayStrike || (isChangeable && total > 1)) && (
              <div>
                <Button onClick={() => setSelection(new Map())}>{removal(mayStrike ? 'strike' : 'start')}</Button>
              </div>
            )}
            {found === 0 ? (
              <p className="empty" role="status">
                {t('nobodyFound')}
              </p>
            ) : (
              <PagedTable
                caption={t('rollCaption', { from: from ?? '', to: to ?? '', count: count ?? '' })}
                columns={[t('columns.name'), t('columns.email'), t('columns.weight'), ...(withVotes ? [t('columns.voted')] : [])]}
                rows={voters.map((voter) => ({
                  key: voter.label,
                  isWrong: voter.undeliverable !== undefined,
                  cells: [
                    (isChangeable || mayStrike) && selection ? (
                      // Certified voters can be struck, but not removed.
                      <SelectVoter key="select" voter={voter} isDisabled={mayStrike ? voter.struck === true : voter.certified} selection={selection} onChange={select} />
                    ) : (
                      // The name is the edit button: a separate column would be off screen on phones.
                      <button key="change" type="button" className="link-button" aria-label={t('changeOf', { name: voter.name || voter.label })} onClick={() => setEdited(voter)}>
                        {voter.name || voter.label}
                      </button>
                    ),
                    [voter.label, voter.email, voter.undeliverable && t('undeliverable')].filter(Boolean).join(' · '),
                    formatDecimal(new Scale(voter.decimals).text(voter.weight), region),
                    ...(withVotes ? [voter.struck ? t('struck') : t(voter.has_voted ? 'yes' : 'no')] : []),
                  ],
                }))}
                onPrevious={cursors.length > 1 ? () => setCursors(cursors.slice(0, -1)) : undefined}
                onNext={next !== undefined ? () => setCursors([...cursors, next]) : undefined}
              />
            )}
            {edited && <VoterDialog election={id} voter={voters.find(({ label }) => label === edited.label) ?? edited} isChangeable={isChangeable} onLeave={() => setEdited(null)} />}
          </div>
        );
      }}
    </Loaded>
  );
}
