/** The page for writing to an election's voters and tracking the mailings. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import '../../styles/admin.css';
import { electionQuery } from '../../services/elections';
import { useAccount } from '../../session';
import { ButtonLink } from '../../ui/Button';
import { LoadedPage } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { MailingList } from './MailingList';
import { mailingsQuery, setSettings, type Mailings, type MailSettings } from './service';
import { Compose } from './Compose';
import { StatusNotices } from './StatusNotices';

export default function Mail() {
  const { id = '' } = useParams();
  const t = useTranslations('mail');
  const election = useQuery(electionQuery(id));
  const mailings = useQuery(mailingsQuery(id));
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  return (
    <LoadedPage query={mailings} title={t('title')}>
      {(mails) => (
        <Page title={t('title')} lead={election.data?.title} back={{ to: `/app/admin/${id}`, label: election.data?.meeting ? election.data.title : t('back') }}>
          <div className="stack-wide">
            {!mails.can_send && (
              <Notice tone="warning" title={t('noServer.title')}>
                <p>{t('noServer.body')}</p>
                {isAdmin && <ButtonLink to="/app/mail-server">{t('noServer.setUp')}</ButtonLink>}
              </Notice>
            )}
            {mails.keeps_mail && (
              <Notice title={t('demo.title')}>
                <ButtonLink to="/app/outbox">{t('outbox.title')}</ButtonLink>
              </Notice>
            )}
            {mails.can_send && !mails.keeps_mail && <StatusNotices />}
            {mails.unreached > 0 && <UnreachedNotice id={id} mails={mails} />}
            {mails.mailings.length > 0 && <MailingList id={id} mailings={mails.mailings} />}
            {election.data && mails.can_send && <Compose election={election.data} mails={mails} />}
            {mails.can_send && <AutomaticMail id={id} settings={mails.settings} />}
          </div>
        </Page>
      )}
    </LoadedPage>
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
      <ButtonLink to={`/app/admin/${id}#roll`}>{t('correct')}</ButtonLink>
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
    <section className="stack-tight" aria-labelledby="by-itself">
      <h2 id="by-itself" className="h3">
        {t('title')}
      </h2>
      <label className="check">
        <input
          type="checkbox"
          checked={setting.isPending ? setting.variables : settings.recorded}
          onChange={(event) => setting.mutate(event.target.checked)}
        />
        {t('recorded')}
      </label>
      <p className="small muted">{t('hint')}</p>
      {setting.error && <ProblemNotice error={setting.error} urgent />}
    </section>
  );
}
