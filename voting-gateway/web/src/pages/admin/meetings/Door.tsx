/** The door's page: checks members in and out by code or by name, and records written proxies. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import { announce } from '../../../ui/announcer';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { Loaded, LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import type { Meeting, MeetingMember } from '../../meeting/api';
import { ProxyWarnings } from '../../meeting/ProxyWarnings';
import { Restored } from '../../meeting/Restored';
import { useMeeting } from '../../meeting/useMeeting';
import { AdminProblem } from '../AdminProblem';
import { Attendance } from './Attendance';
import { DoorScanner } from './DoorScanner';
import { nameOf } from './names';
import { Proxies } from './Proxies';
import { type Direction, membersQuery, passDoor } from './service';

/** The pause in typing after which to search. */
const PAUSE_MS = 200;
/** A roll up to this size is listed without a search. */
const MAX_SHOWN = 30;
/** Other doors and the members' phones change the list too. */
const POLL_MS = 5_000;

export function Door({ id }: { id: string }) {
  const t = useTranslations('chair');
  const { query, isLost } = useMeeting(id, { turnout: true });
  return (
    <LoadedPage query={query} title={t('door.title')}>
      {(meeting) => (
        <Page title={t('door.title')} back={{ to: `/app/admin/meetings/${id}`, label: meeting.title }} narrow>
          <div className="stack-wide">
            {isLost && (
              <Notice tone="warning" urgent>
                {t('lost')}
              </Notice>
            )}
            <Restored meeting={meeting} reader="door" />
            {meeting.phase === 'open' ? (
              <>
                <Attendance meeting={meeting} />
                <DoorScanner id={id} />
                <Search meeting={meeting} />
              </>
            ) : (
              <Notice>{t(isOver(meeting.phase) ? 'door.over' : 'door.notOpen')}</Notice>
            )}
            {meeting.proxies && !isDraft(meeting.phase) && <Proxies id={id} isChangeable={!isOver(meeting.phase)} />}
          </div>
        </Page>
      )}
    </LoadedPage>
  );
}

function Search({ meeting: { id, roll } }: { meeting: Meeting }) {
  const t = useTranslations('chair.door');
  const [typed, setTyped] = useState('');
  const [search, setSearch] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setSearch(typed.trim()), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const isListed = search !== '' || roll.voters <= MAX_SHOWN;
  const query = useQuery({ ...membersQuery(id, search), enabled: isListed, refetchInterval: POLL_MS });
  return (
    <section className="stack" aria-labelledby="by-name">
      <h2 id="by-name" className="h3">
        {t('byName')}
      </h2>
      <Field label={t('search')} type="search" autoComplete="off" value={typed} onChange={({ target }) => setTyped(target.value)} />
      {isListed && (
        <Loaded query={query} blocks={1}>
          {(members) => (
            <>
              <p className="small muted" role="status">
                {t('found', { count: members.length })} {members.length > MAX_SHOWN && t('more', { count: MAX_SHOWN })}
              </p>
              <ul className="stack">
                {members.slice(0, MAX_SHOWN).map((member) => (
                  <Row key={member.label} id={id} member={member} />
                ))}
              </ul>
            </>
          )}
        </Loaded>
      )}
    </section>
  );
}

function Row({ id, member }: { id: string; member: MeetingMember }) {
  const t = useTranslations('chair.door');
  const queries = useQueryClient();
  const { label, status, holder, holds } = member;
  const name = nameOf(member);
  const passing = useMutation({
    mutationFn: (direction: Direction) => passDoor(id, direction, { label }),
    onSuccess: (_, direction) => announce(t(`done.${direction}`, { name })),
    onSettled: () => queries.invalidateQueries({ queryKey: ['voters', id] }),
  });
  const direction = status === 'present' ? 'check-out' : 'check-in';
  const facts = [
    name !== label && label,
    t(`status.${status}`, { holder: holder ? nameOf(holder) : '' }),
    holds > 0 && t('holds', { count: holds }),
  ];
  return (
    <li className="stack-tight">
      <div className="door-row">
        <div>
          <p>{name}</p>
          <p className="small muted">{facts.filter(Boolean).join(' · ')}</p>
        </div>
        <Button
          variant={status === 'present' ? 'quiet' : 'secondary'}
          aria-label={`${t(direction)}: ${name}`}
          busy={passing.isPending}
          onClick={() => passing.mutate(direction)}
        >
          {t(direction)}
        </Button>
      </div>
      <ProxyWarnings warnings={passing.data?.status === status ? passing.data.warnings : []} />
      {passing.error && <AdminProblem error={passing.error} />}
    </li>
  );
}
