import { useMutation } from '@tanstack/react-query';
import { type ChangeEvent, type FormEvent, type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { AdminProblem } from '../admin/AdminProblem';
import { CheckField, ChoiceField } from '../admin/fields';
import { type CopyPlace, type CopySetup, saveCopy } from './service';

const KINDS = ['bucket', 'folder'] as const;
const BUCKET_SCHEME = /^s3:\/\//i;

function entriesOf(place: CopyPlace | undefined) {
  const to = place?.to ?? '';
  const isBucket = BUCKET_SCHEME.test(to);
  return {
    folder: isBucket ? '' : to,
    bucket: isBucket ? to.replace(BUCKET_SCHEME, '') : '',
    endpoint: place?.endpoint ?? '',
    region: place?.region ?? '',
    keyId: place?.access_key_id ?? '',
    secretKey: '',
  };
}

type Entries = ReturnType<typeof entriesOf>;

function bucketOf({ bucket, endpoint, region, keyId }: Entries): CopyPlace {
  // Providers often show their address without a scheme.
  const url = endpoint.trim().replace(/^(?!\w+:\/\/)(?=.)/, 'https://');
  return { to: `s3://${bucket.trim().replace(BUCKET_SCHEME, '')}`, endpoint: url, region, access_key_id: keyId };
}

interface PlaceFormProps {
  place?: CopyPlace;
  /** The stored choice, if there is one. */
  waits?: boolean;
  onSaved: (setup: CopySetup) => void;
}

/** Asks where the copy goes. The server tries the place before it saves it. */
export function PlaceForm({ place, waits = true, onSaved }: PlaceFormProps): ReactElement {
  const t = useTranslations('start.backup.form');
  const [entries, setEntries] = useState(() => entriesOf(place));
  const [kind, setKind] = useState<(typeof KINDS)[number]>(entries.folder === '' ? 'bucket' : 'folder');
  const [wait, setWait] = useState(waits);
  const hasSecretKey = BUCKET_SCHEME.test(place?.to ?? '');
  const saving = useMutation({
    mutationFn: () =>
      saveCopy(
        kind === 'folder'
          ? { place: { to: entries.folder }, wait }
          : { place: bucketOf(entries), secret_key: entries.secretKey, wait },
      ),
    onSuccess: onSaved,
    gcTime: 0,
  });
  const input = (name: keyof Entries) => ({
    label: t(name),
    value: entries[name],
    spellCheck: false,
    autoCapitalize: 'none',
    autoComplete: 'off',
    onChange: ({ target }: ChangeEvent<HTMLInputElement>) => setEntries({ ...entries, [name]: target.value }),
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!saving.isPending) saving.mutate();
  };
  const problem = saving.error && problemFrom(saving.error);
  return (
    <form className="stack form-wide" onSubmit={submit}>
      <ChoiceField
        legend={t('kind')}
        value={kind}
        choices={KINDS.map((value) => ({ value, name: t(`kinds.${value}.name`), hint: t(`kinds.${value}.hint`) }))}
        onChange={(value) => {
          setKind(value);
          saving.reset();
        }}
      />
      {kind === 'folder' ? (
        <Field {...input('folder')} hint={t('folderHint')} required />
      ) : (
        <>
          <Field {...input('endpoint')} hint={t('endpointHint')} inputMode="url" />
          <Field {...input('bucket')} hint={t('bucketHint')} required />
          <Field {...input('region')} hint={t('regionHint')} />
          <Field {...input('keyId')} required />
          <Field
            {...input('secretKey')}
            hint={hasSecretKey ? t('secretKeyHint') : undefined}
            type="password"
            autoComplete="new-password"
            required={!hasSecretKey}
          />
        </>
      )}
      <CheckField label={t('wait')} hint={t(wait ? 'waitHint' : 'noWaitHint')} checked={wait} onChange={setWait} />
      {problem?.code === 'invalid_copy_setup' ? (
        <Notice tone="danger" title={t('refused')} urgent>
          <p lang="en">{problem.detail}</p>
          {kind === 'folder' && <p>{t('folderAdvice')}</p>}
        </Notice>
      ) : (
        problem && <AdminProblem error={problem} />
      )}
      <div className="row form-foot">
        <Button type="submit" variant="primary" large busy={saving.isPending}>
          {t(saving.isPending ? 'testing' : 'save')}
        </Button>
      </div>
    </form>
  );
}
