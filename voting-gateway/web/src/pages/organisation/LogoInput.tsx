import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useId, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { Logo } from '../../app/Logo';
import { useOrganisation } from '../../app/organisation';
import { Button } from '../../ui/Button';
import { FieldError } from '../../ui/Field';
import { useProblemText } from '../../ui/problems';
import { toast } from '../../ui/toasts';
import { PICTURE_TYPES } from '../files/service';
import { removeLogo, saveLogo } from './service';

const REFUSALS = [
  'body_too_large',
  'unsupported_file',
  'damaged_file',
  'blank_picture',
  'too_many_pixels',
  'unreadable_heic',
] as const;

/** Uploads or removes the logo. Either takes effect at once. */
export function LogoInput(): ReactNode {
  const t = useTranslations('organisation.logo');
  const textOf = useProblemText();
  const { logo } = useOrganisation();
  const picker = useRef<HTMLInputElement>(null);
  const id = useId();
  const change = useMutation({
    mutationFn: (file: File | null) => (file ? saveLogo(file) : removeLogo()),
    onSuccess: (_, file) => toast(t(file ? 'saved' : 'removed')),
  });
  const problem = change.error && problemFrom(change.error);
  const refusal = REFUSALS.find((code) => code === problem?.code);
  return (
    <fieldset className="field">
      <legend className="field-legend">{t('label')}</legend>
      <p className="field-hint">{t('hint')}</p>
      <div className="row">
        <Logo label={t('current')} />
        <Button busy={change.isPending} onClick={() => picker.current?.click()}>
          {t(logo ? 'replace' : 'add')}
        </Button>
        {logo && (
          <Button variant="quiet" busy={change.isPending} onClick={() => change.mutate(null)}>
            {t('remove')}
          </Button>
        )}
      </div>
      <input
        ref={picker}
        hidden
        type="file"
        accept={PICTURE_TYPES}
        onChange={({ target }) => {
          const [file] = target.files ?? [];
          if (file) change.mutate(file);
          target.value = '';
        }}
      />
      <div role="alert">{problem && <FieldError id={id} text={refusal ? t(refusal) : textOf(problem)} />}</div>
    </fieldset>
  );
}
