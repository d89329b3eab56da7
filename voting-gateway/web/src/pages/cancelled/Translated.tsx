import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Sections } from '../../i18n/messages';
import type { ReasonProps } from '.';

/** The sentences that the server writes on the ledger (`ServerReason`). They never change. */
export const SERVER_REASONS = new Map<string, keyof Sections['cancelled']>([
  ['The meeting was cancelled.', 'meeting-cancelled'],
  ['Nobody voted.', 'nobody-voted'],
  ['Too few members voted for the ballots to be counted in secret.', 'too-few-ballots'],
  ['The meeting ended before this vote was called.', 'not-called'],
  ['This vote was called again, with one vote for each member.', 'called-again'],
  ['The motion was amended. Ballots on its original wording do not count.', 'amended'],
  ['The meeting decided this without a ballot.', 'decided-without-ballot'],
  [
    'The server was restored from a backup made before this election ended. Its personal data has since been erased.',
    'erased-later',
  ],
]);

/** Somebody's own words stay as they are. */
export default function Translated({ of, children }: ReasonProps): ReactNode {
  const t = useTranslations('cancelled');
  const key = SERVER_REASONS.get(of);
  return children(key ? t(key) : of);
}
