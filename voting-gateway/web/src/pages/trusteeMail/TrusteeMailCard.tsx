/** Edits the trustees' addresses, and shows what has been mailed to each. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Schemas } from 'voting-sdk/api/types';
import { absoluteUrl } from '../../basePath';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { Translated } from '../admin/Differences';
import { SelectField } from '../admin/fields';
import { TitledSection } from '../admin/TitledSection';
import { languageQuery } from '../mail/service';
import { type MailedTrustee, setTrusteeMail, type TrusteeContact, trusteeMailQuery } from './service';

export default function TrusteeMailCard({ id }: { id: string }) {
  const t = useTranslations('trusteeMail');
  const query = useQuery(trusteeMailQuery(id));
  const languages = useQuery(languageQuery(id));
  return (
    <TitledSection id="trustee-mail" title={t('title')} className="card stack">
      <Loaded query={query} blocks={1}>
        {({ can_send: canSend, trustees }) =>
          canSend ? (
            <Loaded query={languages} blocks={1}>
              {(known) => <Addresses id={id} trustees={trustees} languages={known} />}
            </Loaded>
          ) : (
            <WithoutMail trustees={trustees} />
          )
        }
      </Loaded>
    </TitledSection>
  );
}

function WithoutMail({ trustees }: { trustees: MailedTrustee[] }) {
  const t = useTranslations('trusteeMail');
  return (
    <>
      <p>{t('noServer')}</p>
      {trustees.filter(needsLink).map((trustee) => (
        <div key={trustee.name}>
          <CopyLink trustee={trustee} />
        </div>
      ))}
    </>
  );
}

/** The task list has the invitation links. */
const needsLink = ({ turn }: MailedTrustee): boolean => turn !== undefined && turn !== 'key';

function CopyLink({ trustee: { name, link } }: { trustee: MailedTrustee }) {
  const t = useTranslations('trusteeMail');
  return <CopyButton text={absoluteUrl(link)} label={t('copy', { name })} />;
}

function Addresses({ id, trustees, languages }: { id: string; trustees: MailedTrustee[]; languages: Schemas['MailLanguages'] }) {
  const t = useTranslations('trusteeMail');
  const locale = useLocale();
  const usual = languages.offered.some(({ tag }) => tag === locale) ? locale : languages.language;
  const options = languages.offered.map(({ tag, name }) => ({ value: tag, label: name }));
  const queries = useQueryClient();
  // Only what was edited is sent, so that inherited addresses and colleagues' changes stay.
  const [edits, setEdits] = useState<ReadonlyMap<string, TrusteeContact>>(new Map());
  const { queryKey } = trusteeMailQuery(id);
  const saving = useMutation({
    mutationFn: (contacts: TrusteeContact[]) => setTrusteeMail(id, contacts),
    onSuccess: async (mails, sent) => {
      await queries.cancelQueries({ queryKey });
      queries.setQueryData(queryKey, mails);
      setEdits((all) => new Map([...all].filter(([, edit]) => !sent.includes(edit))));
      toast(t(sent.some(({ again }) => again) ? 'sentAgain' : 'saved'));
    },
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!saving.isPending) saving.mutate(trustees.flatMap(({ name }) => edits.get(name) ?? []));
  };
  return (
    <form className="stack" onSubmit={submit}>
      <p>{t('lead')}</p>
      {trustees.map((trustee) => {
        const { name } = trustee;
        const edit = edits.get(name);
        const language = edit?.language ?? trustee.language ?? usual;
        const change = (fields: Partial<TrusteeContact>): void =>
          setEdits(new Map(edits).set(name, { name, language, ...edit, ...fields }));
        return (
          <fieldset key={name} className="stack-tight" aria-label={name}>
            <div className="trustee-address">
              <Field
                label={t('address', { name })}
                type="email"
                autoComplete="off"
                value={edit?.email ?? trustee.email ?? ''}
                onChange={(event) => change({ email: event.target.value })}
              />
              <SelectField
                label={t('language')}
                value={language}
                options={options}
                onChange={(chosen) => change({ language: chosen })}
              />
            </div>
            <Status trustee={trustee} busy={saving.isPending} onAgain={() => saving.mutate([{ name, again: true }])} />
          </fieldset>
        );
      })}
      <div>
        <Button type="submit" busy={saving.isPending}>
          {t('save')}
        </Button>
      </div>
      {saving.error && <SaveProblem error={saving.error} />}
    </form>
  );
}

function SaveProblem({ error }: { error: unknown }) {
  const t = useTranslations('trusteeMail');
  const problem = problemFrom(error);
  if (problem.code !== 'invalid_request') return <AdminProblem error={problem} />;
  return (
    <Notice tone="danger" title={t('notSaved')} urgent>
      <p>
        <Translated message={problem.detail} translations={problem.translations} />
      </p>
    </Notice>
  );
}

function Status({ trustee, busy, onAgain }: { trustee: MailedTrustee; busy: boolean; onAgain: () => void }) {
  const t = useTranslations('trusteeMail');
  const { name, turn, email, inherited, mailed_at: mailedAt, next_at: nextAt, failure } = trustee;
  const hasAddress = email !== undefined || inherited;
  const wasTried = mailedAt !== undefined || failure !== undefined;
  return (
    <>
      <ul className="small muted">
        {inherited && <li>{t('inherited')}</li>}
        {turn && <li>{t(`turns.${turn}`)}</li>}
        {hasAddress && !wasTried && <li>{t('notYet')}</li>}
        {mailedAt && (
          <li>
            {t('mailed')} <TimeText iso={mailedAt} />
          </li>
        )}
        {nextAt && (
          <li>
            {t('next')} <TimeText iso={nextAt} />
          </li>
        )}
      </ul>
      {failure !== undefined && (
        <Notice tone="warning" title={t('failed', { name })}>
          <p className="small" lang="en">
            {failure}
          </p>
        </Notice>
      )}
      {turn && (
        <div className="row">
          {wasTried && (
            <Button busy={busy} onClick={onAgain}>
              {t('again')}
            </Button>
          )}
          {needsLink(trustee) && (!hasAddress || failure !== undefined) && <CopyLink trustee={trustee} />}
        </div>
      )}
    </>
  );
}
