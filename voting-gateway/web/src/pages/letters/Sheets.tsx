import { lazy, type ReactNode, Suspense } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../i18n/sections';
import type { EnclosuresProps } from '../paper/Enclosures';
import { MeetingLetters } from './MeetingLetters';
import { Sheet } from './Sheet';
import type { Addressee } from './service';

const Enclosures = lazy(() => withTexts<EnclosuresProps>('paper', () => import('../paper/Enclosures')));

/** The letters to these voters, each with a meeting's notice or with a ballot paper. */
export function Sheets({
  election,
  links,
  withBallots,
}: {
  election: Election;
  links: Addressee[];
  withBallots: boolean;
}): ReactNode {
  if (election.meeting === election.id) return <MeetingLetters election={election} links={links} />;
  if (!withBallots) return links.map((link) => <Sheet key={link.label} election={election} to={link} />);
  return (
    <Suspense>
      <Enclosures
        election={election}
        links={links}
        letter={(place, hasBallot) => links[place] && <Sheet election={election} to={links[place]} hasBallot={hasBallot} />}
      />
    </Suspense>
  );
}
