/** The form for a new mailing, with editable default texts. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { MAIL_LANGUAGES } from 'voting-sdk/api/enums';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election, MailLanguage, Schemas } from 'voting-sdk/api/types';
import { useSearch } from 'wouter';
import { mayHaveLostBallots } from '../../services/elections';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { AdminProblem } from '../admin/AdminProblem';
import { ConfirmButtons } from '../admin/ConfirmButtons';
import { SelectField, TextArea } from '../admin/fields';
import { reachQuery } from '../admin/service';
import { TitledSection } from '../admin/TitledSection';
import { LanguageField } from './LanguageField';
import { type DefaultTexts, defaultTextsQuery, type Kind, languageQuery, type Mailings, preview, send, sendTest } from './service';

/** When a reminder can be sent, in hours before the end; 0 means now. */
const HOURS = ['0', '24', '48', '72', '168'] as const;

/** Returns the kinds of mail that can be sent now. */
export const kindsIn = ({ id, phase, meeting }: Election): Kind[] => {
  if (phase === 'scheduled' || phase === 'open') return ['invitation', 'reminder'];
  // A meeting stays closed while the figures of a vote are held back. Its other results can be sent.
  return phase === 'published' || (phase === 'closed' && meeting === id) ? ['result'] : [];
};

export function Compose({ election, mails }: { election: Election; mails: Mailings }) {
  const t = useTranslations('mail.write');
  const words = useQuery(defaultTextsQuery(election.id));
  const kinds = kindsIn(election);
  const isEarly = isDraft(election.phase);
  return (
    <TitledSection id="write" title={t('title')}>
      {kinds.length === 0 ? (
        <p className="muted">{t(isEarly ? 'early' : 'resultLater')}</p>
      ) : (
        // The key resets the form when the phase changes.
        <Loaded query={words}>
          {(usual) => <Form key={kinds[0]} election={election} kinds={kinds} usual={usual} mails={mails} />}
        </Loaded>
      )}
    </TitledSection>
  );
}

type MailText = Omit<Schemas['MailWords'], 'language'>;

interface FormProps {
  election: Election;
  kinds: Kind[];
  usual: DefaultTexts[];
  mails: Mailings;
}

function Form({ election, kinds, usual, mails: { mailings } }: FormProps) {
  const t = useTranslations('mail');
  const { id } = election;
  const asked = new URLSearchParams(useSearch()).get('kind');
  const [kind, setKind] = useState<Kind>(kinds.find((one) => one === asked) ?? kinds[0] ?? 'invitation');
  /** After a restore, the reminder explains that votes were lost. */
  const nameOf = (of: Kind) => (of === 'reminder' && mayHaveLostBallots(election) ? 'restored' : of);
  const [hours, setHours] = useState<(typeof HOURS)[number]>('0');
  const [changed, setChanged] = useState<Partial<Record<`${Kind}.${MailLanguage}`, MailText>>>({});
  const [asks, setAsks] = useState(false);
  const queries = useQueryClient();
  const language = useQuery(languageQuery(id)).data?.language;
  const count = useQuery(reachQuery(id)).data?.by_mail;
  // Who gets a reminder is decided only when it goes out, so its button names no number.
  const sendLabel =
    count === undefined
      ? t('write.send')
      : t(`write.sendKind.${kind === 'invitation' || kind === 'result' ? kind : 'reminder'}`, { count });

  const isRepeat = kind !== 'reminder' && mailings.some((mailing) => mailing.kind === kind);

  const known = usual.find((one) => one.kind === kind);
  const usualIn = (of: MailLanguage): MailText => known?.words.find((one) => one.language === of) ?? { subject: '', text: '' };
  const own = MAIL_LANGUAGES.flatMap((of) => {
    const words = changed[`${kind}.${of}`];
    return words ? [{ language: of, ...words }] : [];
  });
  const draft = { kind, words: own };

  const looking = useMutation({ mutationFn: () => preview(id, draft) });
  const testing = useMutation({ mutationFn: () => sendTest(id, draft) });
  const sending = useMutation({
    mutationFn: () => send(id, { ...draft, hours_before_end: kind === 'reminder' && hours !== '0' ? Number(hours) : undefined }),
    onSuccess: async () => {
      await queries.invalidateQueries({ queryKey: ['mailings', id] });
      setAsks(false);
    },
  });
  const forget = (): void => {
    looking.reset();
    testing.reset();
  };

  const wordingIn = (of: MailLanguage, others?: ReactNode): ReactNode => {
    const key = `${kind}.${of}` as const;
    const words = changed[key] ?? usualIn(of);
    const change = (part: Partial<MailText>): void => (setChanged({ ...changed, [key]: { ...words, ...part } }), forget());
    return (
      <details key={key} className="more">
        <summary>{t('write.in', { language: t(`write.languages.${of}`) })}</summary>
        <div className="stack" lang={of}>
          <Field
            label={t('write.subject')}
            value={words.subject}
            onChange={(event) => change({ subject: event.target.value })}
          />
          <TextArea
            label={t('write.text')}
            rows={14}
            value={words.text}
            hint={t('write.placeholders', { names: known?.placeholders.map((name) => `{${name}}`).join(', ') ?? '' })}
            onChange={(text) => change({ text })}
          />
          {changed[key] && (
            <Button onClick={() => (setChanged({ ...changed, [key]: undefined }), forget())}>{t('write.usual')}</Button>
          )}
        </div>
        {others}
      </details>
    );
  };
  // Only voters with a language of their own get another wording, so those wait below the one that everybody else gets.
  const main = MAIL_LANGUAGES.find((of) => of === language);
  const rest = MAIL_LANGUAGES.filter((of) => of !== main).map((of) => wordingIn(of));

  return (
    <div className="stack form-wide">
      <SelectField
        label={t('write.kind')}
        value={kind}
        options={kinds.map((value) => ({ value, label: t(`write.kinds.${nameOf(value)}`) }))}
        onChange={(value) => (setKind(value), forget())}
      />
      {kind === 'reminder' && hasFixedDates(election) && (
        <SelectField
          label={t('write.when')}
          value={hours}
          options={HOURS.map((value) => ({ value, label: value === '0' ? t('write.now') : t('write.before', { hours: value }) }))}
          onChange={setHours}
        />
      )}
      <LanguageField id={id} onChange={forget} />
      {main ? wordingIn(main, rest) : language && rest}
      <div className="row">
        <Button busy={looking.isPending} onClick={() => looking.mutate()}>
          {t('write.look')}
        </Button>
        <Button busy={testing.isPending} onClick={() => testing.mutate()}>
          {t('write.test')}
        </Button>
        <Button variant={isRepeat ? 'secondary' : 'primary'} onClick={() => (sending.reset(), setAsks(true))}>
          {sendLabel}
        </Button>
      </div>
      {testing.data && (
        <Notice tone="success" urgent>
          <p>{t('write.tested', { to: testing.data.to })}</p>
        </Notice>
      )}
      {(looking.error ?? testing.error) && <AdminProblem error={looking.error ?? testing.error} />}
      {looking.data && (
        <section className="card stack-tight" aria-labelledby="preview">
          <h3 id="preview" className="h3">
            {t('preview.title')}
          </h3>
          <p>
            <strong>{looking.data.subject}</strong>
          </p>
          <p style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>{looking.data.text}</p>
          <p className="small muted">{t('preview.example')}</p>
        </section>
      )}
      <Dialog
        open={asks}
        title={t('confirm.title')}
        onDismiss={() => setAsks(false)}
        actions={
          <ConfirmButtons
            confirm={sending.isPending ? t('confirm.sending') : sendLabel}
            back={t('confirm.back')}
            mutation={sending}
            onBack={() => setAsks(false)}
          />
        }
      >
        <p>{t(`confirm.${nameOf(kind)}`)}</p>
        {isRepeat && (
          <Notice tone="warning">
            <p>{t('confirm.twice')}</p>
          </Notice>
        )}
        {sending.error && <AdminProblem error={sending.error} />}
      </Dialog>
    </div>
  );
}
