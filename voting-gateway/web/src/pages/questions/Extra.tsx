/** The entry point of the chunk that `elections/Extras.tsx` loads. With a single lazy component, a page waits only once. */
import { type ComponentProps, type ComponentType, lazy, type ReactNode } from 'react';
import { withTexts } from '../../i18n/sections';
import { LinkedText } from '../files';
import { Candidate, ReopenNote } from './Candidate';
import { Precedence, ProxiesLeft, StandingNotice } from './StandingNotice';
import { Terms, Weight, Wording } from './Terms';
import { TypedScore } from './TypedScore';
import { VotingAgain } from './VotingAgain';

const PARTS = {
  again: VotingAgain,
  candidate: Candidate,
  corrected: lazy(() => withTexts('mistakes', () => import('../mistakes/OptionCorrections'))),
  forward: lazy(() => withTexts('mistakes', () => import('../mistakes/Forward'))),
  gone: lazy(() => withTexts('restore', () => import('../restore/GoneNotices'))),
  groupRisks: lazy(() => import('../meeting/GroupRisks').then((module) => ({ default: module.GroupRisks }))),
  linked: LinkedText,
  missing: lazy(() => withTexts('restore', () => import('../restore/MissingNotices'))),
  noStorage: lazy(() => withTexts('access', () => import('../access/NoStorage'))),
  oldReceipt: lazy(() => withTexts('mistakes', () => import('../mistakes/OldReceipt'))),
  paper: lazy(() => import('../mistakes/CorrectedPaper')),
  precedence: Precedence,
  // As large as all the rest, and rarely needed.
  proxies: lazy(() => withTexts('phone', () => import('../meeting/phone/ElectionProxies'))),
  proxiesLeft: ProxiesLeft,
  remarks: lazy(() => withTexts('mistakes', () => import('../mistakes/Remarks'))),
  reopen: ReopenNote,
  restores: lazy(() => withTexts('restore', () => import('../restore/RestoreNotice'))),
  roll: lazy(() => withTexts('restore', () => import('../restore/RollNotice'))),
  standing: StandingNotice,
  terms: Terms,
  typedScore: TypedScore,
  weight: Weight,
  wording: Wording,
};

type Parts = typeof PARTS;
type ExtraProps = { [Name in keyof Parts]: { part: Name } & ComponentProps<Parts[Name]> }[keyof Parts];

export default function Extra({ part, ...props }: ExtraProps): ReactNode {
  const Part = PARTS[part] as ComponentType<object>;
  return <Part {...props} />;
}
