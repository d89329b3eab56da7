/** Signs the organiser in with the key from their link, and then shows the practice. */
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/desk.css';
import { useSession } from '../../session';
import { runsElections } from '../../session/person';
import { tabStorage } from '../../storage';
import { Page } from '../../ui/Page';
import { Skeleton } from '../../ui/Skeleton';
import { AdminProblem } from '../admin/AdminProblem';
import { PracticeDesk } from './PracticeDesk';
import { REAL_BASE } from './place';
import { enterPractice } from './service';

/** The practice has no passwords, so the tab keeps the key for after a sign-out. */
const KEY = 'voting.practice.key';

/** Takes the key out of the address, which a projector may show. */
function takeKey(): string | null {
  if (location.hash.length > 1) {
    tabStorage.set(KEY, location.hash.slice(1));
    history.replaceState(history.state, '', location.pathname);
  }
  return tabStorage.get(KEY);
}

export default function Entrance(): ReactNode {
  const t = useTranslations('desk.practice');
  const state = useSession();
  const [key] = useState(takeKey);
  const { mutate: enter, error } = useMutation({ mutationFn: (given: string) => enterPractice(given, false) });
  const isInside = state.status === 'signedIn' && runsElections(state.account);
  useEffect(() => {
    if (!isInside && key !== null) enter(key);
  }, [isInside, key, enter]);
  if (isInside) return <PracticeDesk email={state.account.email} />;
  if (key !== null && !error) return <Skeleton />;
  return (
    <Page title={t('title')} lead={t('forOrganiser')} narrow>
      {error && <AdminProblem error={error} />}
      <p>
        <a href={`${REAL_BASE}/`}>{t('toRealSite')}</a>
      </p>
    </Page>
  );
}
