/** The settings of the mail account. */
import { useMutation } from '@tanstack/react-query';
import { type ChangeEvent, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Field } from '../../ui/Field';
import { localZone } from '../../ui/format';
import { AdminProblem } from '../admin/AdminProblem';
import { Checkbox, SelectField, TextArea } from '../admin/fields';
import { type Draft, draftOf, type Endpoint, fieldsOf, needsTenant, newDraft, OTHER, PORTS, requestOf } from './draft';
import { type SetupState, save } from './service';

const PROVIDERS = [OTHER, 'microsoft-365', 'google-workspace', 'gmail'] as const;
const SECURITIES = ['tls', 'starttls', 'none'] as const;

type TextKey = { [Key in keyof Draft]: string extends Draft[Key] ? Key : never }[keyof Draft];

interface PartProps {
  draft: Draft;
  change: (part: Partial<Draft>) => void;
}

const bind = ({ draft, change }: PartProps, key: TextKey) => ({
  value: draft[key],
  spellCheck: false,
  autoCapitalize: 'none',
  onChange: (event: ChangeEvent<HTMLInputElement>) => {
    change({ [key]: event.target.value });
  },
});

export function SetupForm({ state, onSaved }: { state: SetupState; onSaved: (state: SetupState) => void }) {
  const t = useTranslations('mailServer.form');
  const locale = useLocale();
  const { settings, presets, languages } = state;
  const language = languages.some(({ tag }) => tag === locale) ? locale : 'en';
  const [draft, setDraft] = useState(() => (settings ? draftOf(settings, presets) : newDraft(localZone(), language)));
  const change = (part: Partial<Draft>): void => {
    setDraft((before) => ({ ...before, ...part }));
  };
  const saving = useMutation({
    mutationFn: () => save(requestOf(draft, presets)),
    onSuccess: (saved) => {
      change({ secret: '' });
      onSaved(saved);
    },
  });
  const part = { draft, change };
  const isOther = draft.preset === OTHER;
  return (
    <form
      className="stack form-wide"
      onSubmit={(event) => {
        event.preventDefault();
        saving.mutate();
      }}
    >
      <SelectField
        label={t('provider')}
        value={draft.preset}
        options={PROVIDERS.map((value) => ({ value, label: t(`providers.${value}`) }))}
        onChange={(value) => {
          change(fieldsOf(presets.find(({ name }) => name === value)));
        }}
      />
      <Field label={t('sender')} hint={t('senderHint')} required {...bind(part, 'sender')} />
      {isOther && <EndpointFields protocol="smtp" {...part} />}
      <SignIn state={state} {...part} />
      <Checkbox label={t('bounces')} checked={draft.readsBounces} onChange={(isOn) => change({ readsBounces: isOn })} />
      <p className="small muted">{t('bouncesHint')}</p>
      {isOther && draft.readsBounces && <EndpointFields protocol="imap" {...part} />}
      <NumberField label={t('perDay')} hint={t('perDayHint')} name="perDay" {...part} />
      <MoreSettings languages={languages} {...part} />
      {saving.error && <AdminProblem error={saving.error} />}
      <div className="row form-foot">
        <Button type="submit" variant="primary" large busy={saving.isPending}>
          {t(draft.usesOAuth && (!settings || state.needs_consent) ? 'saveAndConnect' : 'save')}
        </Button>
      </div>
    </form>
  );
}

function SignIn({ state, ...part }: PartProps & { state: SetupState }) {
  const t = useTranslations('mailServer.form');
  const { draft, change } = part;
  const isMicrosoft = draft.preset === 'microsoft-365';
  const secret = {
    type: 'password',
    autoComplete: 'new-password',
    hint: state.has_secret ? t('secretKept') : undefined,
    ...bind(part, 'secret'),
  };
  return (
    <>
      <Field
        label={t('user')}
        hint={t('userHint')}
        autoComplete="off"
        required={draft.usesOAuth || draft.readsBounces}
        {...bind(part, 'user')}
      />
      <SelectField
        label={t('method')}
        value={draft.usesOAuth ? 'oauth' : 'password'}
        options={(['password', 'oauth'] as const).map((value) => ({ value, label: t(`methods.${value}`) }))}
        onChange={(value) => {
          change({ usesOAuth: value === 'oauth' });
        }}
      />
      {draft.usesOAuth ? (
        <>
          <div className="card stack-tight">
            <p>{t(`register.${draft.preset === OTHER ? OTHER : isMicrosoft ? 'microsoft' : 'google'}`)}</p>
            <p className="mono" style={{ overflowWrap: 'anywhere' }}>
              {state.redirect_uri}
            </p>
            <div>
              <CopyButton text={state.redirect_uri} label={t('copy')} />
            </div>
          </div>
          {needsTenant(draft) && <Field label={t('tenant')} required {...bind(part, 'tenant')} />}
          <Field label={t('clientId')} required {...bind(part, 'clientId')} />
          <Field label={t('clientSecret')} {...secret} />
          {draft.preset === OTHER && <OAuthAddresses {...part} />}
        </>
      ) : (
        <>
          {draft.preset !== OTHER && <p>{t(isMicrosoft ? 'passwordMicrosoft' : 'passwordGoogle')}</p>}
          <Field label={t('password')} {...secret} />
        </>
      )}
    </>
  );
}

function OAuthAddresses(part: PartProps) {
  const t = useTranslations('mailServer.form');
  return (['authorizeUrl', 'tokenUrl', 'scope'] as const).map((key) => <Field key={key} label={t(key)} {...bind(part, key)} />);
}

function EndpointFields({ protocol, draft, change }: PartProps & { protocol: 'smtp' | 'imap' }) {
  const t = useTranslations('mailServer.form');
  const endpoint = draft[protocol];
  const set = (part: Partial<Endpoint>): void => {
    change({ [protocol]: { ...endpoint, ...part } });
  };
  return (
    <>
      <Field
        label={t(`${protocol}.server`)}
        required
        spellCheck={false}
        autoCapitalize="none"
        value={endpoint.server}
        onChange={(event) => {
          set({ server: event.target.value });
        }}
      />
      <SelectField
        label={t(`${protocol}.security`)}
        value={endpoint.security}
        options={SECURITIES.map((value) => ({ value, label: t(`securities.${value}`) }))}
        onChange={(security) => {
          set({ security, port: PORTS[protocol][security] });
        }}
      />
      <Field
        label={t(`${protocol}.port`)}
        hint={protocol === 'smtp' && endpoint.port === PORTS.smtp.tls ? t('smtp.blocked') : undefined}
        type="number"
        required
        min={1}
        max={65_535}
        value={endpoint.port || ''}
        onChange={(event) => {
          set({ port: Number(event.target.value) });
        }}
      />
    </>
  );
}

function NumberField({
  label,
  hint,
  name,
  draft,
  change,
}: PartProps & { label: string; hint?: string; name: 'perDay' | 'perMinute' }) {
  return (
    <Field
      label={label}
      hint={hint}
      type="number"
      min={1}
      value={draft[name] || ''}
      onChange={(event) => {
        change({ [name]: Number(event.target.value) });
      }}
    />
  );
}

function MoreSettings({ languages, ...part }: PartProps & Pick<SetupState, 'languages'>) {
  const t = useTranslations('mailServer.form');
  const { draft, change } = part;
  const hasPreset = draft.preset !== OTHER;
  return (
    <details className="more">
      <summary>{t('more')}</summary>
      <div className="stack">
        <SelectField
          label={t('language')}
          value={draft.language}
          options={languages.map(({ tag, name }) => ({ value: tag, label: name }))}
          onChange={(language) => {
            change({ language });
          }}
        />
        <Field label={t('timeZone')} {...bind(part, 'timeZone')} />
        <NumberField label={t('perMinute')} name="perMinute" {...part} />
        {draft.readsBounces && <Field label={t('folder')} placeholder="INBOX" {...bind(part, 'folder')} />}
        {hasPreset && <EndpointFields protocol="smtp" {...part} />}
        {hasPreset && draft.readsBounces && <EndpointFields protocol="imap" {...part} />}
        {hasPreset && draft.usesOAuth && <OAuthAddresses {...part} />}
        <TextArea
          label={t('certificates')}
          hint={t('certificatesHint')}
          rows={4}
          value={draft.certificates}
          onChange={(certificates) => {
            change({ certificates });
          }}
        />
      </div>
    </details>
  );
}
