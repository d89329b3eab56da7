/** What the list of elections says to a few of those who are signed in. It loads after the list. */
import { lazy, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isOver } from 'voting-sdk/api/phases';
import type { Account, ElectionListItem } from 'voting-sdk/api/types';
import { withTexts } from '../i18n/sections';
import { isOfficer, isOwnAccount } from '../session/person';
import { Notice } from '../ui/Notice';
import { Calls, useCalls } from './nominations/Calls';

const NotOnRoll = lazy(() => withTexts('signIn', () => import('./signIn/NotOnRoll')));

interface OwnNoticesProps {
  account: Account;
  list: ElectionListItem[];
}

export default function OwnNotices(props: OwnNoticesProps): ReactNode {
  const calls = useCalls();
  // Whoever can nominate is on a roll, although its draft is not listed.
  return calls?.length === 0 ? <OnNoRoll {...props} /> : <Calls />;
}

/** Explains to a voter why none of the current elections is theirs. People with other roles may not have come to vote. */
function OnNoRoll({ account, list }: OwnNoticesProps): ReactNode {
  const t = useTranslations('elections');
  const current = list.filter(({ phase }) => !isOver(phase));
  const [first] = current;
  if (!first || current.some(({ eligible }) => eligible) || isOfficer(account) || !isOwnAccount(account)) return null;
  return (
    <Notice title={t('onNoRoll')}>
      <NotOnRoll account={account} electionId={first.id} />
    </Notice>
  );
}
