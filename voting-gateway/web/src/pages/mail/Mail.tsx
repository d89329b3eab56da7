/** The tab Messages: writing to the voters of an election or a meeting, and tracking the mailings. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Link, useParams } from 'wouter';
import { electionQuery } from '../../services/elections';
import { useAccount } from '../../session';
import { ButtonLink } from '../../ui/Button';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { AdminProblem } from '../admin/AdminProblem';
import { Checkbox } from '../admin/fields';
import { ElectionFrame } from '../admin/frame/ElectionFrame';
import { useNominations } from '../admin/nominations/summary';
import { TitledSection } from '../admin/TitledSection';
import { MailingList } from './MailingList';
import { callMailingQuery, mailingsQuery, setSettings, type Mailings, type MailSettings } from './service';
import { Compose, kindsIn } from './Compose';
import { StatusNotices } from './StatusNotices';

export default function Mail() {
  const { id = '' } = useParams();
  const mailings = useQuery(mailingsQuery(id));
  const { data: shown } = useQuery(electionQuery(id));
  const canWrite = shown !== undefined && kindsIn(shown).length > 0 && mailings.data?.can_send !== false;
  return (
    <ElectionFrame id={id} tab="messages" hasOwnAction={canWrite} servesMeetings>
      {(election) => <Loaded query={mailings}>{(mails) => <Messages election={election} mails={mails} />}</Loaded>}
    </ElectionFrame>
  );
}

function Messages({ election, mails }: { election: Election; mails: Mailings }) {
  const t = useTranslations('mail');
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  const { id } = election;
  const call = useQuery(callMailingQuery(id, useNominations(election).data?.mailing)).data?.mailing;
  return (
    <>
      {!mails.can_send && (
        <Notice tone="warning" title={t('noServer.title')}>
          <p>{t('noServer.body')}</p>
          {isAdmin && <ButtonLink to="/app/mail-server">{t('noServer.setUp')}</ButtonLink>}
        </Notice>
      )}
      {mails.can_send && !mails.keeps_mail && <StatusNotices />}
      <div className="halves">
        {mails.can_send && (
          <div className="stack-wide">
            <Compose election={election} mails={mails} />
            <AutomaticMail id={id} settings={mails.settings} />
          </div>
        )}
        <div className="stack-wide">
          {mails.keeps_mail && (
            <Notice title={t('demo.title')}>
              <Link href="/app/outbox">{t('outbox.title')}</Link>
            </Notice>
          )}
          {(call || mails.mailings.length > 0) && <MailingList id={id} mailings={mails.mailings} call={call} />}
          {mails.unreached > 0 && <UnreachedNotice id={id} mails={mails} />}
        </div>
      </div>
    </>
  );
}

/** The most names shown. */
const MAX_NAMES = 10;

function UnreachedNotice({ id, mails }: { id: string; mails: Mailings }) {
  const t = useTranslations('mail.unreached');
  const named = mails.unreached_voters.slice(0, MAX_NAMES);
  return (
    <Notice tone="warning" title={t('title', { count: mails.unreached })}>
      <ul>
        {named.map(({ label, name, email, reason }) => (
          <li key={label}>
            {name || label}: {email ?? t('none')}
            {reason && ` (${reason})`}
          </li>
        ))}
        {mails.unreached > named.length && <li>{t('more', { count: mails.unreached - named.length })}</li>}
      </ul>
      <p>{t('body')}</p>
      <ButtonLink to={`/app/admin/${id}/voters`}>{t('correct')}</ButtonLink>
    </Notice>
  );
}

function AutomaticMail({ id, settings }: { id: string; settings: MailSettings }) {
  const t = useTranslations('mail.settings');
  const queries = useQueryClient();
  const setting = useMutation({
    mutationFn: (recorded: boolean) => setSettings(id, { ...settings, recorded }),
    onSettled: () => queries.invalidateQueries({ queryKey: ['mailings', id] }),
  });
  return (
    <TitledSection id="by-itself" title={t('title')} className="stack-tight">
      <Checkbox
        label={t('recorded')}
        checked={setting.isPending ? setting.variables : settings.recorded}
        onChange={(isOn) => setting.mutate(isOn)}
      />
      <p className="small muted">{t('hint')}</p>
      {setting.error && <AdminProblem error={setting.error} />}
    </TitledSection>
  );
}
