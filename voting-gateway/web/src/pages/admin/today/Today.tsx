/** The page that organisers land on: what needs them, and what is under way. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useAccount } from '../../../session';
import { ButtonLink } from '../../../ui/Button';
import { Page } from '../../../ui/Page';
import { Reminder } from '../../start/Reminder';
import { ClockNotice } from '../ClockNotice';
import { CopyNotice } from '../CopyNotice';
import { TroubleNotices } from '../TroubleNotices';

export default function Today(): ReactNode {
  const t = useTranslations();
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  return (
    <Page
      title={t('nav.today')}
      actions={
        <>
          <ButtonLink to="/app/admin/new" variant="primary">
            {t('admin.list.new')}
          </ButtonLink>
          <ButtonLink to="/app/admin/meetings/new">{t('desk.meetings.new')}</ButtonLink>
        </>
      }
    >
      {isAdmin && <ClockNotice />}
      {isAdmin && <CopyNotice />}
      {isAdmin && <TroubleNotices />}
      {isAdmin && <Reminder />}
    </Page>
  );
}
