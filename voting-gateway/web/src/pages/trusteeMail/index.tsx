/** The card for trustees' addresses. It is loaded only for elections that still need trustees who are people. */
import { lazy } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../i18n/sections';
import { hasTrustees } from '../sealed/sealing';

const Card = lazy(() => withTexts('trusteeMail', () => import('./TrusteeMailCard')));

const PHASES = new Set(['draft', 'ready', 'scheduled', 'open', 'closed']);

export function TrusteeMail({ election: { id, phase, sealing } }: { election: Election }) {
  return hasTrustees({ sealing }) && PHASES.has(phase) && <Card id={id} />;
}
