/** A member or a representative in the door's list. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useContext } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { announce } from '../../../../ui/announcer';
import { Button } from '../../../../ui/Button';
import type { Meeting, MeetingMember } from '../../../meeting/api';
import { ProxyWarnings } from '../../../meeting/ProxyWarnings';
import { cardPath } from '../../../members/service';
import { AdminProblem } from '../../AdminProblem';
import { declinedBy, fullNameOf, nameOf } from '../names';
import { type Direction, passDoor } from '../service';
import { HandOut } from './HandOut';
import { OnlyDoor } from './onlyDoor';
import { useFacts } from './useFacts';

interface PersonRowProps {
  meeting: Meeting;
  person: MeetingMember;
  isInSession: boolean;
  hasNamesake?: boolean;
}

export function PersonRow({ meeting, person, isInSession, hasNamesake = false }: PersonRowProps) {
  const t = useTranslations('chair.door');
  const queries = useQueryClient();
  const factsOf = useFacts();
  const isOnlyDoor = useContext(OnlyDoor);
  const { label, status, holder } = person;
  const name = hasNamesake ? fullNameOf(person) : nameOf(person);
  const passing = useMutation({
    mutationFn: (direction: Direction) => passDoor(meeting.id, direction, { label }),
    onSuccess: (_, direction) => announce(t(`done.${direction}`, { name })),
    onSettled: () => queries.invalidateQueries({ queryKey: ['voters', meeting.id] }),
  });
  const direction = status === 'present' ? 'check-out' : 'check-in';
  const decliner = declinedBy(person);
  const facts = factsOf(
    person,
    isInSession ? t(`status.${status}`, { holder: holder ? fullNameOf(holder) : '' }) : undefined,
    decliner && t('declined', { holder: fullNameOf(decliner) }),
  );
  return (
    <li className="stack-tight">
      <div className="door-row">
        <div>
          <p>{name}</p>
          <p className="small muted">{facts}</p>
          {!isOnlyDoor && (
            <div className="row">
              <HandOut meeting={meeting} person={person} />
              {!person.representative && (
                <Link className="small" href={cardPath(label, meeting.id)} aria-label={`${t('card')}: ${fullNameOf(person)}`}>
                  {t('card')}
                </Link>
              )}
            </div>
          )}
        </div>
        {isInSession && (
          <Button
            variant={status === 'present' ? 'quiet' : 'secondary'}
            aria-label={`${t(direction)}: ${name}`}
            busy={passing.isPending}
            onClick={() => passing.mutate(direction)}
          >
            {t(direction)}
          </Button>
        )}
      </div>
      <ProxyWarnings warnings={passing.data?.status === status ? passing.data.warnings : []} />
      {passing.error && <AdminProblem error={passing.error} />}
    </li>
  );
}
