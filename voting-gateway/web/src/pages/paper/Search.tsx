/** Finds voters whose letter is missing, and marks or unmarks them. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { TitledSection } from '../admin/TitledSection';
import { PaperProblem } from './PaperProblem';
import { mark, nameOf, type PaperStatus, type PaperVoter, searchQuery, unmark, useRefresh } from './service';

/** The pause in typing after which to search. */
const PAUSE_MS = 250;

export function Search({ id, status }: { id: string; status: PaperStatus }) {
  const t = useTranslations('paper.search');
  const [typed, setTyped] = useState('');
  const [search, setSearch] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setSearch(typed.trim()), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const page = useQuery(searchQuery(id, search, status));
  return (
    <TitledSection id="search" title={t('title')}>
      <Field label={t('label')} type="search" autoComplete="off" value={typed} onChange={(event) => setTyped(event.target.value)} />
      <Loaded query={page}>
        {({ found, voters }) => (
          <>
            {/* The line is empty after each mark until the list is back. If it collapsed, the next press could miss its row. */}
            <p className="small muted" role="status" style={{ minBlockSize: '1lh' }}>
              {!page.isPlaceholderData && t(search === '' ? 'marked' : 'found', { count: found })}{' '}
              {found > voters.length && t('more', { count: voters.length })}
            </p>
            <ul className="stack">
              {voters.map((voter) => (
                <Row key={voter.label} id={id} voter={voter} />
              ))}
            </ul>
          </>
        )}
      </Loaded>
    </TitledSection>
  );
}

function stateOf({ marked, voted_online: isOnline, set_aside: isSetAside }: PaperVoter) {
  if (isSetAside) return 'setAside';
  if (marked) return isOnline ? 'replaces' : 'paper';
  return isOnline ? 'online' : 'none';
}

function Row({ id, voter }: { id: string; voter: PaperVoter }) {
  const t = useTranslations('paper.search');
  const refresh = useRefresh(id);
  const name = nameOf(voter);
  const changing = useMutation({
    mutationFn: (marks: boolean) => (marks ? mark(id, { labels: [voter.label] }) : unmark(id, voter.label)),
    onSuccess: (_, marks) => announce(t(marks ? 'isMarked' : 'isUnmarked', { name })),
    onSettled: refresh,
  });
  const action = t(voter.marked ? 'unmark' : 'mark');
  return (
    <li className="stack-tight">
      <div className="spread">
        <div>
          <p>{name}</p>
          <p className="small muted">{t(`states.${stateOf(voter)}`)}</p>
        </div>
        <Button aria-label={`${action}: ${name}`} busy={changing.isPending} onClick={() => changing.mutate(!voter.marked)}>
          {action}
        </Button>
      </div>
      {changing.error && <PaperProblem error={changing.error} />}
    </li>
  );
}
