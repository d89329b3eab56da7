/** Program tokens. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { MAX_TOKEN_DAYS } from 'voting-sdk/api/limits';
import type { Account, Schemas } from 'voting-sdk/api/types';
import { mayOpen } from '../../app/Guard';
import type { Access } from '../../routes';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { CheckOptions } from '../people/CheckOptions';
import { Change } from './Change';
import { Card, Entry } from './layout';
import { Moment } from './Moment';
import { NameField } from './NameField';
import { createToken, revokeToken, tokensQuery } from './service';

type Scope = Schemas['TokenScope'];

/** Who can use each scope. A token never exceeds the roles of its owner. */
const SCOPES: Record<Scope, Access> = { read: 'member', drafts: 'organiser', rolls: 'organiser', links: 'organiser', mail: 'organiser', run: 'organiser', audit: 'auditor', members: 'organiser', webhooks: 'admin' };
const BLANK = { name: '', days: '30', scopes: ['read'] as Scope[] };

export function Tokens({ account }: { account: Account }) {
  const t = useTranslations('security.tokens');
  return (
    <Card title={t('title')} lead={t('lead')}>
      <Loaded query={useQuery(tokensQuery)} blocks={0}>
        {(tokens) =>
          tokens.length > 0 && (
            <ul className="stack">
              {tokens.map(({ id, name, scopes, expires_at, used_at }) => (
                <Entry key={id} name={name} facts={[scopes.map((scope) => t(`scopes.${scope}.name`)).join(', '), <Moment of="ends" iso={expires_at} />, <Moment of="used" iso={used_at} />]}>
                  <Change title={t('revokeOf', { name })} label={t('revoke')} action={t('revoke')} run={() => revokeToken(id)} done={t('revoked')}>
                    <p>{t('revokeBody')}</p>
                  </Change>
                </Entry>
              ))}
            </ul>
          )
        }
      </Loaded>
      <NewToken offered={(Object.keys(SCOPES) as Scope[]).filter((scope) => mayOpen(SCOPES[scope], account.roles))} />
    </Card>
  );
}

function NewToken({ offered }: { offered: Scope[] }) {
  const t = useTranslations('security.tokens');
  const [form, setForm] = useState(BLANK);
  const [secret, setSecret] = useState('');
  return (
    <div className="row">
      <Change title={t('add')} action={t('create')} onOpen={() => setForm(BLANK)} run={() => createToken({ ...form, days: Number(form.days) })} onDone={({ token = '' }) => setSecret(token)}>
        <NameField hint={t('nameHint')} value={form.name} onChange={(name) => setForm({ ...form, name })} />
        <Field
          label={t('days')}
          hint={t('daysHint', { most: MAX_TOKEN_DAYS })}
          type="number"
          min={1}
          max={MAX_TOKEN_DAYS}
          required
          value={form.days}
          onChange={(event) => setForm({ ...form, days: event.target.value })}
        />
        <fieldset className="choice">
          <legend className="choice-legend">{t('legend')}</legend>
          <CheckOptions
            options={offered.map((value) => ({ value, name: t(`scopes.${value}.name`), note: t(`scopes.${value}.hint`), isFixed: value === 'read' }))}
            chosen={form.scopes}
            onChange={(scopes) => setForm({ ...form, scopes })}
          />
        </fieldset>
      </Change>
      <Dialog open={secret !== ''} title={t('newTitle')}>
        <p>{t('newBody')}</p>
        <code className="secret small">{secret}</code>
        <div className="dialog-actions">
          <CopyButton text={secret} label={t('copy')} />
          <Button variant="primary" onClick={() => setSecret('')}>
            {t('kept')}
          </Button>
        </div>
      </Dialog>
    </div>
  );
}
