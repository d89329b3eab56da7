/** Finds members and representatives by name, and offers to add somebody who is missing. */
import { useQuery } from '@tanstack/react-query';
import { useContext, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { Field } from '../../../../ui/Field';
import { Loaded } from '../../../../ui/Loaded';
import { Notice } from '../../../../ui/Notice';
import type { Meeting, MeetingMember } from '../../../meeting/api';
import { LateRequests } from '../../LateVoters';
import { TitledSection } from '../../TitledSection';
import { namesakesAmong } from '../names';
import { membersQuery } from '../service';
import { Answered } from './Answered';
import { MissingMember } from './MissingMember';
import { OnlyDoor } from './onlyDoor';
import { PersonRow } from './PersonRow';

/** The pause in typing after which to search. */
const PAUSE_MS = 200;
/** A roll up to this size is listed without a search. */
const MAX_SHOWN = 30;
/** Other doors and the members' phones change the list too. */
const POLL_MS = 5_000;

export function Search({ meeting, isInSession }: { meeting: Meeting; isInSession: boolean }) {
  const t = useTranslations('chair.door');
  const { id, roll } = meeting;
  const isOnlyDoor = useContext(OnlyDoor);
  const [typed, setTyped] = useState('');
  const [search, setSearch] = useState('');
  const [isAsking, setIsAsking] = useState(false);
  /** The numbers of the requests that this door has made, and has yet to finish with. */
  const [asked, setAsked] = useState<number[]>([]);
  useEffect(() => {
    const timer = setTimeout(() => setSearch(typed.trim()), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const isListed = search !== '' || (isInSession && roll.voters <= MAX_SHOWN);
  const query = useQuery({ ...membersQuery(id, search), enabled: isListed, refetchInterval: POLL_MS });
  const onAsked = (number: number): void => {
    setAsked([...asked, number]);
    setTyped('');
  };
  return (
    <TitledSection id="by-name" title={t(isInSession ? 'byName' : 'find')}>
      {isOnlyDoor ? <p className="muted">{t('fetchOrganiser')}</p> : <LateRequests id={id} />}
      {asked.map((number) => (
        <Answered
          key={number}
          meeting={meeting}
          number={number}
          isInSession={isInSession}
          onDone={() => setAsked(asked.filter((other) => other !== number))}
        />
      ))}
      <Field label={t('search')} type="search" autoComplete="off" value={typed} onChange={({ target }) => setTyped(target.value)} />
      {isListed && (
        <Loaded query={query} blocks={1}>
          {(found) => <Found meeting={meeting} {...found} isInSession={isInSession} isSearch={search !== ''} />}
        </Loaded>
      )}
      {/* A namesake, or somebody with a similar name, must not stand in the way. */}
      {search !== '' && query.data && !isOnlyDoor && (
        <div>
          <Button variant={query.data.members.length === 0 ? 'secondary' : 'quiet'} onClick={() => setIsAsking(true)}>
            {t('missing.action')}
          </Button>
        </div>
      )}
      {isAsking && <MissingMember meeting={meeting} search={search} onAsked={onAsked} onLeave={() => setIsAsking(false)} />}
    </TitledSection>
  );
}

interface FoundProps {
  meeting: Meeting;
  members: MeetingMember[];
  representatives: MeetingMember[];
  isInSession: boolean;
  isSearch: boolean;
}

function Found({ meeting, members, representatives, isInSession, isSearch }: FoundProps) {
  const t = useTranslations('chair.door');
  const shown = [...members.slice(0, MAX_SHOWN), ...representatives];
  const hasNamesake = namesakesAmong([...members, ...representatives]);
  const counts = [
    (members.length > 0 || representatives.length === 0) && t('found', { count: members.length }),
    members.length > MAX_SHOWN && t('more', { count: MAX_SHOWN }),
    representatives.length > 0 && t('foundOthers', { count: representatives.length }),
  ];
  return (
    <>
      <p className="small muted" role="status">
        {counts.filter(Boolean).join(' ')}
      </p>
      {isSearch && shown.some(hasNamesake) && <Notice tone="warning">{t('namesakes')}</Notice>}
      <ul className="stack">
        {shown.map((person) => (
          <PersonRow
            key={person.label}
            meeting={meeting}
            person={person}
            isInSession={isInSession}
            hasNamesake={hasNamesake(person)}
          />
        ))}
      </ul>
    </>
  );
}
