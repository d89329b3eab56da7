/** Manages accounts and their roles. */
import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/elections.css';
import '../../styles/admin.css';
import { absoluteUrl } from '../../basePath';
import { realAddress } from '../../session/person';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { ConfirmButtons } from '../admin/ConfirmButtons';
import { PersonDialog } from './PersonDialog';
import { PEOPLE_PAGE, peopleQuery, removePerson, resetFactors, type Person, type SetupLink } from './service';

type OpenDialog = { kind: 'invite' } | { kind: 'change' | 'remove' | 'factors'; person: Person } | { kind: 'link'; link: SetupLink } | null;

export default function People() {
  const t = useTranslations('people');
  const queries = useQueryClient();
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(PEOPLE_PAGE);
  const [dialog, setDialog] = useState<OpenDialog>(null);
  const query = useQuery({ ...peopleQuery(search.trim(), limit), placeholderData: keepPreviousData });

  const changed = (): void => {
    setDialog(null);
    void queries.invalidateQueries({ queryKey: ['people'] });
  };
  /** Reports a change. A link that was not mailed is shown for copying. */
  const reportChange = (link: SetupLink | null): void => {
    changed();
    if (link?.link) setDialog({ kind: 'link', link });
    else toast(link ? t('mailed', { name: link.person.name }) : t('saved'));
  };

  return (
    <Page title={t('title')} lead={t('lead')}>
      <div className="row">
        <Button variant="primary" large onClick={() => setDialog({ kind: 'invite' })}>
          {t('invite')}
        </Button>
      </div>
      <Field label={t('search')} type="search" value={search} onChange={(event) => setSearch(event.target.value)} />
      <Loaded query={query}>
        {({ people, total, next }) => (
          <div className="stack">
            <p role="status" className="muted">
              {t('count', { count: total })}
            </p>
            <ul className="stack">
              {people.map((person) => (
                <Item key={person.id} person={person} onChange={() => setDialog({ kind: 'change', person })} />
              ))}
            </ul>
            {next !== undefined && <Button onClick={() => setLimit(limit + PEOPLE_PAGE)}>{t('more')}</Button>}
          </div>
        )}
      </Loaded>
      {(dialog?.kind === 'invite' || dialog?.kind === 'change') && (
        <PersonDialog
          person={dialog.kind === 'change' ? dialog.person : null}
          onDone={reportChange}
          onRemove={(person) => setDialog({ kind: 'remove', person })}
          onResetFactors={(person) => setDialog({ kind: 'factors', person })}
          onLeave={() => setDialog(null)}
        />
      )}
      {(dialog?.kind === 'remove' || dialog?.kind === 'factors') && (
        <RemoveDialog person={dialog.person} onlyFactors={dialog.kind === 'factors'} onDone={changed} onLeave={() => setDialog(null)} />
      )}
      {dialog?.kind === 'link' && <LinkDialog link={dialog.link} onLeave={() => setDialog(null)} />}
    </Page>
  );
}

function Item({ person: { name, email, roles, invited }, onChange }: { person: Person; onChange: () => void }) {
  const t = useTranslations('people');
  return (
    <li className="card election">
      <div className="election-main">
        <h2 className="h3">{name}</h2>
        <p>{realAddress(email) ?? t('noAddress')}</p>
        <p className="small muted">
          {roles.map((role) => t(`roles.${role}.name`)).join(', ')}
          {invited && ` · ${t('invited')}`}
        </p>
      </div>
      <div className="election-end">
        <Button aria-label={t('changeOf', { name })} onClick={onChange}>
          {t('change')}
        </Button>
      </div>
    </li>
  );
}

/** Removes an account, or only its second factors. */
function RemoveDialog({ person, onlyFactors, onDone, onLeave }: { person: Person; onlyFactors: boolean; onDone: () => void; onLeave: () => void }) {
  const t = useTranslations('people');
  const prefix = onlyFactors ? 'factors.' : '';
  const common = useTranslations('common');
  const { name, email } = person;
  const removing = useMutation({
    mutationFn: () => (onlyFactors ? resetFactors : removePerson)(person.id),
    onSuccess: () => {
      onDone();
      toast(t(`${prefix}removed`, { name }));
    },
  });
  return (
    <Dialog
      open
      title={`${t(`${prefix}removeOf`, { name })}?`}
      onDismiss={onLeave}
      actions={
        <ConfirmButtons
          confirm={t(removing.isPending ? 'working' : `${prefix}remove`)}
          back={common('cancel')}
          mutation={removing}
          onBack={onLeave}
        />
      }
    >
      <p>{t(`${prefix}removeBody`, { email: realAddress(email) ?? name })}</p>
      {removing.error && <AdminProblem error={removing.error} />}
    </Dialog>
  );
}

function LinkDialog({ link: { person, link = '' }, onLeave }: { link: SetupLink; onLeave: () => void }) {
  const t = useTranslations('people');
  const common = useTranslations('common');
  const url = absoluteUrl(link);
  return (
    <Dialog
      open
      title={t('linkTitle', { name: person.name })}
      actions={
        <>
          <CopyButton text={url} label={t('copyLink')} />
          <Button onClick={onLeave}>{common('close')}</Button>
        </>
      }
    >
      <p>{t('linkBody', { name: person.name })}</p>
      <p className="mono small">{url}</p>
    </Dialog>
  );
}
