/** A member's card: for each election, why they may be unable to vote, and what to do about it. */
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { Details } from '../../../ui/Details';
import { Loaded } from '../../../ui/Loaded';
import { PhaseChip } from '../../elections/PhaseChip';
import { type Card, type CardElection, cardQuery } from '../service';
import { Actions } from './Actions';
import { History } from './History';
import { Missing } from './Missing';
import { lacksNewLink } from './newLink';
import { Standing } from './Standing';

export interface VoterCardProps {
  election: string;
  label: string;
  /** Whether their address has just been changed. */
  hasMoved?: boolean;
}

/** The card of one voter, on a page that is already about their election. */
export default function VoterCard({ election, label, hasMoved }: VoterCardProps): ReactElement {
  const query = useQuery(cardQuery(label, election));
  return (
    <Loaded query={query} blocks={1}>
      {(card) => card.elections.map((part) => <Part key={part.id} card={card} election={part} isMain hasMoved={hasMoved} />)}
    </Loaded>
  );
}

export function Elections({ card }: { card: Card }): ReactElement {
  const t = useTranslations('members.card');
  if (card.elections.length === 0) return <p className="empty">{t('none')}</p>;
  const theirs = card.elections.filter(({ voter, missing }) => voter || missing?.request !== undefined);
  // Somebody who is on no roll is most likely here to be added to one.
  const shown = theirs.length > 0 ? theirs : card.elections;
  const others = card.elections.filter((election) => !shown.includes(election));
  return (
    <div className="stack">
      {shown.map((election, place) => (
        <Titled key={election.id} card={card} election={election} isMain={place === 0} />
      ))}
      {others.length > 0 && (
        <Details title={t('missing.others', { count: others.length })}>
          {others.map((election) => (
            <Titled key={election.id} card={card} election={election} isMain={false} />
          ))}
        </Details>
      )}
    </div>
  );
}

interface PartProps {
  card: Card;
  election: CardElection;
  isMain: boolean;
  hasMoved?: boolean;
}

function Titled(part: PartProps): ReactElement {
  const { id, title, phase, is_meeting: isMeeting } = part.election;
  const heading = useId();
  return (
    <section className="card stack" aria-labelledby={heading}>
      <div className="row">
        <h2 id={heading} className="h3">
          <Link href={isMeeting ? `/app/admin/meetings/${id}` : `/app/admin/${id}`}>{title}</Link>
        </h2>
        <PhaseChip phase={phase} />
      </div>
      <Part {...part} />
    </section>
  );
}

function Part({ card: { label, member }, election, isMain, hasMoved = false }: PartProps): ReactElement {
  const { id, voter, missing } = election;
  // The offer of a new link stands until the link is replaced.
  const replacedAt = voter?.history.find(({ kind }) => kind === 'link-replaced')?.at ?? '';
  const givenLink = voter && !lacksNewLink(voter) ? replacedAt : undefined;
  const [linkAtMove, setLinkAtMove] = useState(hasMoved ? givenLink : undefined);
  return (
    <div className="stack">
      {missing && <Missing election={election} missing={missing} member={label} isMain={isMain} />}
      {voter && (
        <>
          <Standing election={id} voter={voter} member={member} onMoved={() => setLinkAtMove(givenLink)} />
          <Actions election={id} voter={voter} member={member} isMain={isMain} hasMoved={linkAtMove === replacedAt} />
          <History voter={voter} />
        </>
      )}
    </div>
  );
}
