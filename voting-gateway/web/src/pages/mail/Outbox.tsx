/** Lists the mails that a demonstration stores instead of sending. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { TimeText } from '../../ui/TimeText';
import { outboxQuery } from './service';

export default function Outbox() {
  const t = useTranslations('mail.outbox');
  const query = useQuery(outboxQuery);
  return (
    <Page title={t('title')} lead={t('lead')}>
      <Loaded query={query}>
        {({ total, mails }) =>
          mails.length === 0 ? (
            <p className="empty">{t('none')}</p>
          ) : (
            <Table
              label={t('title')}
              caption={t('shown', { total })}
              columns={(['subject', 'to', 'at'] as const).map((column) => t(`columns.${column}`))}
              rows={mails.map((mail) => ({
                key: mail.id,
                cells: [
                  <Link key="subject" href={`/app/outbox/${mail.id}`}>
                    {mail.subject}
                  </Link>,
                  mail.to,
                  <TimeText key="at" iso={mail.at} />,
                ],
              }))}
            />
          )
        }
      </Loaded>
    </Page>
  );
}
